package dev.anvil.storage.rpc;

import dev.anvil.model.Urgency;
import dev.anvil.runtime.memory.DirectBufferPool;
import dev.anvil.storage.drive.LocalDrives;
import dev.anvil.storage.v1.ShardUnit;
import dev.anvil.storage.v1.SmallRead;
import dev.anvil.storage.v1.SmallReadAnswer;
import dev.anvil.storage.v1.SmallReadLimit;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.grpc.server.lifecycle.GrpcServerShutdownEvent;
import org.springframework.stereotype.Component;

/**
 * Serves {@code ReadSmallUnits}. Each read has a thread of its own, so that a slow one does not delay the others. A
 * stream takes a further read only for each answer that its client could take. A read is declined if the
 * {@link UnsentUnits} of the node have no permit for it.
 */
@Component
final class SmallReadStreams implements ApplicationListener<GrpcServerShutdownEvent> {
    private static final Logger LOG = LoggerFactory.getLogger(SmallReadStreams.class);

    private final LocalDrives drives;
    private final DirectBufferPool buffers;
    private final Semaphore unsentUnits;
    private final Counter reads;
    private final Set<Stream> open = ConcurrentHashMap.newKeySet();
    private volatile boolean stopping;

    SmallReadStreams(LocalDrives drives, DirectBufferPool buffers, UnsentUnits unsent, MeterRegistry meters) {
        this.reads = meters.counter("anvil.storage.small.reads");
        this.unsentUnits = unsent.permits(Urgency.CLIENT);
        this.drives = drives;
        this.buffers = buffers;
    }

    StreamObserver<SmallRead> open(ServerCallStreamObserver<SmallReadAnswer> call) {
        Stream stream = new Stream(call);
        call.disableAutoRequest();
        call.setOnReadyHandler(stream::onReady);
        call.setOnCancelHandler(stream::onClosed);
        call.setOnCloseHandler(stream::onClosed);
        call.onNext(SmallReadAnswer.getDefaultInstance());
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
        reads.increment();
        try (UnitCursor.ReadUnit read = new UnitCursor(drives, request.getRead(), Urgency.CLIENT, buffers).next()) {
            return read.unit().buffer().remaining() < SmallReadLimit.SMALL_READ_LIMIT_BYTES_VALUE
                    ? Optional.of(read.message())
                    : Optional.empty();
        } catch (RuntimeException e) {
            LOG.debug("A small read has failed, and the client will learn why from ReadShard", e);
            return Optional.empty();
        }
    }

    private final class Stream implements StreamObserver<SmallRead> {
        private final ServerCallStreamObserver<SmallReadAnswer> call;

        /** The answers for which no further read has been requested yet. Guarded by this, like the next fields. */
        private int answered;

        /** The permits of the units among those answers. */
        private int permits;

        private boolean ended;

        Stream(ServerCallStreamObserver<SmallReadAnswer> call) {
            this.call = call;
        }

        @Override
        public void onNext(SmallRead request) {
            SmallReadAnswer.Builder answer = SmallReadAnswer.newBuilder().setId(request.getId());
            if (!unsentUnits.tryAcquire()) {
                send(answer.build(), 0);
                return;
            }
            Thread.ofVirtual().name("small-read").start(() -> {
                try {
                    read(request).ifPresent(answer::setUnit);
                } finally {
                    send(answer.build(), 1);
                }
            });
        }

        private synchronized void send(SmallReadAnswer answer, int acquired) {
            if (ended) {
                unsentUnits.release(acquired);
            } else {
                call.onNext(answer);
                answered++;
                permits += acquired;
                onReady();
            }
        }

        synchronized void onReady() {
            if (answered > 0 && !ended && call.isReady()) {
                call.request(answered);
                answered = 0;
                releasePermits();
            }
        }

        private void releasePermits() {
            unsentUnits.release(permits);
            permits = 0;
        }

        @Override
        public void onCompleted() {
            end();
        }

        /** Called when the call is cancelled, or when its last answers have left. */
        synchronized void onClosed() {
            ended = true;
            open.remove(this);
            releasePermits();
        }

        @Override
        public void onError(Throwable cancelled) {
            onClosed();
        }

        synchronized void end() {
            if (!ended) {
                ended = true;
                call.onCompleted();
            }
        }
    }
}
