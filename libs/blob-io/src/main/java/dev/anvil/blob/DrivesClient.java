package dev.anvil.blob;

import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.Urgency;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Access to all drives of the region. Thread-safe. */
public interface DrivesClient {
    /** Returns a client whose calls have this urgency. Nodes delay each of them by a few seconds at most. */
    default DrivesClient at(Urgency urgency) {
        return this;
    }

    /** Whether the drive works, but its node has found it much slower than its peers. */
    default boolean isSlow(DriveId drive) {
        return false;
    }

    default Distance distanceTo(DriveId drive) {
        return Distance.OTHER_ZONE;
    }

    default boolean isRotating(DriveId drive) {
        return false;
    }

    /**
     * Whether the drive is expected to respond: false if it is known to be down or has just failed repeatedly. This is
     * only a hint for the order in which drives are tried and for timeouts.
     */
    boolean isLikelyReachable(DriveId drive);

    /** Whether the drive's node, which may only be overloaded, has missed heartbeats or a {@link #probeNode probe}. */
    default boolean isSuspect(DriveId drive) {
        return false;
    }

    /** Calls the node of a silent drive until it answers, which completes the result. Does not block. */
    default CompletableFuture<?> probeNode(DriveId drive) {
        return CompletableFuture.completedFuture(null);
    }

    /** Returns a value that is equal for the drives of one node. */
    default Object nodeOf(DriveId drive) {
        return drive;
    }

    /** Clears the record of failures, for callers that cannot do without this drive. */
    default void resetFailures(DriveId drive) {}

    /**
     * Opens a shard on a drive.
     *
     * @param silenceTimer is consulted while the drive blocks this call or one of the writer
     * @throws ShardException if the drive cannot be reached within the timeout or is known to reject writes
     */
    ShardWriter write(DriveId drive, ShardId shard, Duration timeout, SilenceTimer silenceTimer);

    /** Starts to read a sealed shard. Blocks for milliseconds at most; results and failures go to the listener. */
    ShardRead read(ShardUnitRange range, ShardRead.Listener listener);

    /**
     * Deletes shards durably. Missing shards count as deleted.
     *
     * @throws ShardException if the drive did not confirm the deletion
     */
    void delete(DriveId drive, List<ShardId> shards, ShardDeletionReason reason, Duration timeout);
}
