package dev.anvil.placement;

import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;

/**
 * A drive as the {@link ShardPlanner} sees it.
 *
 * @param disk equal for drives that are folders of the same file system
 * @param freeBytes the space above the headroom, which is negative on a nearly full drive
 * @param bytesForMoves how many bytes rebalancing may add
 */
public record PlannerDrive(
        DriveId id,
        NodeId node,
        String zone,
        long disk,
        State state,
        long capacityBytes,
        long freeBytes,
        long bytesForMoves) {
    public enum State {
        UP,
        SLOW,
        READ_ONLY,
        /** A worker on its node can write to it, but other nodes could not read the shard. */
        UNREACHABLE,
        ABSENT
    }

    public PlannerDrive {
        if (capacityBytes < 1 || bytesForMoves < 0) {
            throw new IllegalArgumentException("drive " + id + " cannot have a capacity of " + capacityBytes
                    + " bytes and room for " + bytesForMoves);
        }
    }
}
