package dev.anvil.placement;

import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;

/**
 * A drive that is available for rebalancing.
 *
 * @param disk equal for drives that are folders of the same file system
 * @param roomBytes how many bytes may be added to it; 0 if it takes no shards
 */
public record RebalanceDrive(DriveId id, NodeId node, String zone, long disk, long capacityBytes, long roomBytes) {
    public RebalanceDrive {
        if (capacityBytes < 1 || roomBytes < 0) {
            throw new IllegalArgumentException(
                    "drive " + id + " cannot have a capacity of " + capacityBytes + " bytes and room for " + roomBytes);
        }
    }
}
