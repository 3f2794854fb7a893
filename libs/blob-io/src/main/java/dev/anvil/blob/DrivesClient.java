package dev.anvil.blob;

import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import java.time.Duration;
import java.util.List;

/** Access to all drives of the region. Thread-safe. */
public interface DrivesClient {
    /**
     * Whether the drive is expected to respond: false if it is known to be down or has just failed repeatedly. This is
     * only a hint for the order in which drives are tried and for timeouts.
     */
    boolean isLikelyReachable(DriveId drive);

    /** Whether both drives are known to be in the same node. */
    default boolean shareANode(DriveId first, DriveId second) {
        return false;
    }

    /** Clears the record of failures, for callers that cannot do without this drive. */
    default void resetFailures(DriveId drive) {}

    /**
     * Opens a shard on a drive.
     *
     * @throws ShardException if the drive cannot be reached within the timeout or is known to reject writes
     */
    ShardWriter write(DriveId drive, ShardId shard, Duration timeout);

    /** Starts to read units of a sealed shard. Neither blocks nor throws; results and failures go to the listener. */
    ShardRead read(ShardUnitRange range, ShardRead.Listener listener);

    /**
     * Deletes shards durably. Missing shards count as deleted.
     *
     * @throws ShardException if the drive did not confirm the deletion
     */
    void delete(DriveId drive, List<ShardId> shards, ShardDeletionReason reason, Duration timeout);
}
