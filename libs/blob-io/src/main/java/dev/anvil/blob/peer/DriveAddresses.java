package dev.anvil.blob.peer;

import dev.anvil.blob.BlobIoSettings;
import dev.anvil.model.DriveId;
import dev.anvil.runtime.setting.HostPort;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The current address of a drive's node, according to membership. */
@FunctionalInterface
public interface DriveAddresses {
    Optional<HostPort> addressOf(DriveId drive);

    /**
     * Returns whether the drive is considered healthy. Other drives are tried last and with a shorter timeout, because
     * membership may be wrong.
     */
    default boolean isUp(DriveId drive) {
        return addressOf(drive).isPresent();
    }

    /** Returns whether membership misses the heartbeats of the drive's node. */
    default boolean isSuspect(DriveId drive) {
        return false;
    }

    default boolean isSlow(DriveId drive) {
        return false;
    }

    default boolean isInOwnZone(DriveId drive) {
        return false;
    }

    default boolean isRotating(DriveId drive) {
        return false;
    }

    /**
     * Waits for a call that has a deadline, but cancels it if it takes long and its drive is not up.
     *
     * @throws io.grpc.StatusRuntimeException as a blocking call does
     */
    default <T> T awaitWhileUp(DriveId drive, Future<T> call) {
        while (true) {
            try {
                return call.get(BlobIoSettings.DEFAULT.downTimeout().toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException _) {
                if (!isUp(drive) && call.cancel(true)) {
                    throw Status.UNAVAILABLE
                            .withDescription("the drive is not up and does not answer")
                            .asRuntimeException();
                }
            } catch (ExecutionException e) {
                throw Status.fromThrowable(e).asRuntimeException(Status.trailersFromThrowable(e));
            } catch (InterruptedException e) {
                call.cancel(true);
                Thread.currentThread().interrupt();
                throw Status.CANCELLED
                        .withDescription("interrupted")
                        .withCause(e)
                        .asRuntimeException();
            }
        }
    }
}
