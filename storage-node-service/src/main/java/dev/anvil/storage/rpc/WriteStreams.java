package dev.anvil.storage.rpc;

import dev.anvil.runtime.channel.UrgencyHeader;
import dev.anvil.storage.drive.LocalDrives;
import dev.anvil.storage.v1.WriteAnswer;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.ApplicationListener;
import org.springframework.grpc.server.lifecycle.GrpcServerShutdownEvent;
import org.springframework.stereotype.Component;

/**
 * The open write streams. Gateways keep their streams open indefinitely, and a server waits for its calls when it
 * stops. So the node ends each stream as soon as no shard is being written on it.
 */
@Component
final class WriteStreams implements ApplicationListener<GrpcServerShutdownEvent> {
    private final LocalDrives drives;
    private final Set<WriteStream> open = ConcurrentHashMap.newKeySet();
    private volatile boolean stopping;

    WriteStreams(LocalDrives drives) {
        this.drives = drives;
    }

    StreamObserver<IncomingFrame> open(StreamObserver<WriteAnswer> out) {
        WriteStream session = new WriteStream(drives, out, UrgencyHeader.current());
        open.add(session);
        if (out instanceof ServerCallStreamObserver<WriteAnswer> call) {
            call.setOnCloseHandler(() -> open.remove(session));
            call.setOnCancelHandler(() -> {
                open.remove(session);
                session.cancelled();
            });
        }
        if (stopping) {
            session.stop();
        }
        return session;
    }

    /** Called shortly before the port closes, after load balancers had time to remove this node. */
    @Override
    public void onApplicationEvent(GrpcServerShutdownEvent event) {
        stopping = true;
        open.forEach(WriteStream::stop);
    }
}
