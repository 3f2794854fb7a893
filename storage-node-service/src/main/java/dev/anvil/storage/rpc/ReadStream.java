package dev.anvil.storage.rpc;

import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.storage.engine.StorageFailure;
import dev.anvil.storage.v1.ShardFailure;
import dev.anvil.storage.v1.ShardUnit;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Sends units as fast as the reader accepts them. A slow reader costs one unit of memory and no platform thread. gRPC
 * never calls the methods concurrently.
 */
final class ReadStream {
    private static final Duration PERMIT_TIMEOUT = Duration.ofSeconds(10);

    private final UnitCursor units;
    private final ServerCallStreamObserver<ShardUnit> out;
    private final Semaphore unsentUnits;
    private boolean hasPermit;
    private boolean finished;

    /** @param unsentUnits from {@link UnsentUnits} */
    ReadStream(UnitCursor units, ServerCallStreamObserver<ShardUnit> out, Semaphore unsentUnits) {
        this.units = units;
        this.out = out;
        this.unsentUnits = unsentUnits;
    }

    void start() {
        out.setOnCancelHandler(this::releasePermit);
        out.setOnCloseHandler(this::releasePermit);
        out.setOnReadyHandler(this::sendWhileReady);
    }

    private void sendWhileReady() {
        try {
            while (!finished && units.hasNext() && out.isReady() && renewPermit()) {
                try (UnitCursor.ReadUnit read = units.next()) {
                    out.onNext(read.message());
                }
            }
            if (!finished && !units.hasNext()) {
                finished = true;
                out.onCompleted();
            }
        } catch (StorageFailure | ServiceFailure e) {
            finished = true;
            out.onError(StorageFailureMapping.toStatus(e));
        }
    }

    /** Lets waiting calls go first. Returns false if the call has been cancelled. */
    private boolean renewPermit() {
        releasePermit();
        try {
            hasPermit = unsentUnits.tryAcquire(PERMIT_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (!hasPermit) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.EXHAUSTED,
                    ShardFailure.SHARD_FAILURE_DRIVE_BUSY.name(),
                    "too many units of this node are waiting for their readers");
        }
        return !out.isCancelled();
    }

    private void releasePermit() {
        if (hasPermit) {
            hasPermit = false;
            unsentUnits.release();
        }
    }
}
