package dev.anvil.storage.engine;

import dev.anvil.model.FailureMessage;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Whether the drive accepts writes. The first write failure is final until the drive is reopened; reads are still
 * tried.
 */
final class DriveHealth {
    private final String drive;
    private final AtomicReference<StorageFailure.DriveFailed> failure = new AtomicReference<>();

    DriveHealth(String drive) {
        this.drive = drive;
    }

    String drive() {
        return drive;
    }

    void requireWritable() {
        StorageFailure.DriveFailed first = failure.get();
        if (first != null) {
            throw new StorageFailure.DriveFailed(first.message(), first);
        }
    }

    /** Marks the drive as failed and returns the exception to throw. */
    StorageFailure.DriveFailed fail(String operation, Throwable cause) {
        String reason = FailureMessage.of(cause);
        StorageFailure.DriveFailed failed = new StorageFailure.DriveFailed(
                "drive " + drive + " has failed: " + operation + " failed: " + reason, cause);
        failure.compareAndSet(null, failed);
        return failed;
    }

    boolean isFailed() {
        return failure.get() != null;
    }

    Optional<StorageFailure> failure() {
        return Optional.ofNullable(failure.get());
    }
}
