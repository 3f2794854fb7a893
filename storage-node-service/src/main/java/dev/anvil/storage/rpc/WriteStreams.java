package dev.anvil.storage.rpc;

import dev.anvil.runtime.channel.UrgencyHeader;
import dev.anvil.storage.drive.LocalDrives;
import dev.anvil.storage.v1.WriteAnswer;
import dev.anvil.storage.v1.WriteFrame;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.inprocess.InProcessSocketAddress;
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
final class WriteStreams implements ApplicationListener<GrpcServerShutdownEvent>, ServerInterceptor {
    private static final Context.Key<Boolean> IN_PROCESS = Context.keyWithDefault("in-process", false);

    private final LocalDrives drives;
    private final Set<WriteStream> open = ConcurrentHashMap.newKeySet();
    private volatile boolean stopping;

    WriteStreams(LocalDrives drives) {
        this.drives = drives;
    }

    /** Marks the calls from this process, whose units cannot change on their way. */
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InProcessSocketAddress
                ? Contexts.interceptCall(Context.current().withValue(IN_PROCESS, true), call, headers, next)
                : next.startCall(call, headers);
    }

    StreamObserver<WriteFrame> open(StreamObserver<WriteAnswer> out) {
        WriteStream session = new WriteStream(drives, out, UrgencyHeader.current(), IN_PROCESS.get());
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
