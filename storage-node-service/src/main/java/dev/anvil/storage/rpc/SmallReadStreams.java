package dev.anvil.storage.rpc;

import dev.anvil.model.Urgency;
import dev.anvil.runtime.memory.DirectBufferPool;
import dev.anvil.storage.drive.LocalDrives;
import dev.anvil.storage.v1.ShardUnit;
import dev.anvil.storage.v1.SmallRead;
import dev.anvil.storage.v1.SmallReadAnswer;
import dev.anvil.storage.v1.SmallReadLimit;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.grpc.server.lifecycle.GrpcServerShutdownEvent;
import org.springframework.stereotype.Component;

/**
 * Serves {@code ReadSmallUnits}. Each read has a thread of its own, so that a slow one does not delay the others. A
 * stream takes a further read only for each answer that its client could take, which bounds its threads and memory.
 */
@Component
final class SmallReadStreams
        implements ServerCallHandler<SmallRead, SmallReadAnswer>, ApplicationListener<GrpcServerShutdownEvent> {
    private static final Logger LOG = LoggerFactory.getLogger(SmallReadStreams.class);

    private final LocalDrives drives;
    private final DirectBufferPool buffers;
    private final Set<Stream> open = ConcurrentHashMap.newKeySet();
    private volatile boolean stopping;

    SmallReadStreams(LocalDrives drives, DirectBufferPool buffers) {
        this.drives = drives;
        this.buffers = buffers;
    }

    @Override
    public ServerCall.Listener<SmallRead> startCall(ServerCall<SmallRead, SmallReadAnswer> call, Metadata headers) {
        Stream stream = new Stream(call);
        // The client uses the stream when it has these headers.
        call.sendHeaders(new Metadata());
        call.request(SmallReadLimit.SMALL_READ_LIMIT_UNANSWERED_VALUE);
        open.add(stream);
        if (stopping) {
            stream.end();
        }
        return stream;
    }

    /** Clients keep their streams open, and a server waits for its calls when it stops. */
    @Override
    public void onApplicationEvent(GrpcServerShutdownEvent event) {
        stopping = true;
        open.forEach(Stream::end);
    }

    private Optional<ShardUnit> read(SmallRead request) {
        try (UnitCursor.ReadUnit read = new UnitCursor(drives, request.getRead(), Urgency.CLIENT, buffers).next()) {
            return read.unit().buffer().remaining() < SmallReadLimit.SMALL_READ_LIMIT_BYTES_VALUE
                    ? Optional.of(read.message())
                    : Optional.empty();
        } catch (RuntimeException e) {
            LOG.debug("A small read has failed, and the client will learn why from ReadShard", e);
            return Optional.empty();
        }
    }

    private final class Stream extends ServerCall.Listener<SmallRead> {
        private final ServerCall<SmallRead, SmallReadAnswer> call;

        /** The answers for which no further read has been requested yet. Guarded by this, like the next field. */
        private int answered;

        private boolean ended;

        Stream(ServerCall<SmallRead, SmallReadAnswer> call) {
            this.call = call;
        }

        @Override
        public void onMessage(SmallRead request) {
            Thread.ofVirtual().name("small-read").start(() -> {
                SmallReadAnswer.Builder answer = SmallReadAnswer.newBuilder().setId(request.getId());
                read(request).ifPresent(answer::setUnit);
                send(answer.build());
            });
        }

        private synchronized void send(SmallReadAnswer answer) {
            if (!ended) {
                call.sendMessage(answer);
                answered++;
                onReady();
            }
        }

        @Override
        public synchronized void onReady() {
            if (answered > 0 && !ended && call.isReady()) {
                call.request(answered);
                answered = 0;
            }
        }

        @Override
        public void onHalfClose() {
            end();
        }

        @Override
        public synchronized void onCancel() {
            ended = true;
            open.remove(this);
        }

        synchronized void end() {
            if (!ended) {
                onCancel();
                call.close(Status.OK, new Metadata());
            }
        }
    }
}
