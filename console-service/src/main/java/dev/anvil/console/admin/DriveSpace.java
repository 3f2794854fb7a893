package dev.anvil.console.admin;

import dev.anvil.client.NodeInfo;
import java.util.Collection;

/** The used and the total space of drives. */
public record DriveSpace(long usedBytes, long capacityBytes) {
    /** Returns the space of all nodes that still belong to the cluster. */
    static DriveSpace of(Collection<NodeInfo> nodes) {
        long used = 0;
        long capacity = 0;
        for (NodeInfo node : nodes) {
            if (!node.state().equals("decommissioned") && !node.state().equals("lost")) {
                used += node.usedBytes();
                capacity += node.capacityBytes();
            }
        }
        return new DriveSpace(used, capacity);
    }

    public long freeBytes() {
        return capacityBytes - usedBytes;
    }

    public double fraction() {
        return capacityBytes == 0 ? 0 : (double) usedBytes / capacityBytes;
    }

    public long percent() {
        return Math.round(fraction() * 100);
    }
}
