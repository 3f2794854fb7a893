package dev.anvil.client;

import dev.anvil.model.RedundancyScheme;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Whether the other nodes can take the shards of a node.
 *
 * @param scheme the scheme of new objects; older ones may have a narrower one
 * @param otherDrives the number of drives of other nodes that take shards
 */
public record DrainFeasibility(RedundancyScheme scheme, long otherDrives, long bytesToMove, long freeBytesElsewhere) {
    public static DrainFeasibility of(NodeInfo drained, Collection<NodeInfo> nodes) {
        List<NodeInfo> others = nodes.stream()
                .filter(node -> !node.nodeId().equals(drained.nodeId()))
                .toList();
        long drives = nodes.stream()
                .flatMap(node -> node.drives().stream())
                .filter(drive -> !drive.isGone())
                .count();
        return new DrainFeasibility(
                RedundancyScheme.forDrives(Math.max(1, Math.toIntExact(drives))),
                others.stream()
                        .flatMap(node -> node.drives().stream())
                        .filter(NodeInfo.Drive::isWritable)
                        .count(),
                drained.usedBytes(),
                DriveSpace.of(others).freeBytes());
    }

    /** Without another drive, nothing would move and no object could be written. */
    public boolean canStart() {
        return otherDrives > 0;
    }

    /** Returns why the drain is not expected to finish, and what to do. */
    public Optional<String> obstacle() {
        if (!canStart()) {
            return Optional.of(
                    "No other node has a drive that takes shards, so nothing can move and uploads would fail."
                            + " Add a node first.");
        }
        long needed = scheme.shards() - otherDrives;
        if (needed > 0) {
            return Optional.of(
                    "Objects with " + scheme + " need " + scheme.shards() + " drives, and the other nodes have "
                            + otherDrives + ". Their shards stay on this node until you add " + needed
                            + (needed == 1 ? " drive." : " drives."));
        }
        return bytesToMove > freeBytesElsewhere
                ? Optional.of(
                        "The other drives have less free space than this node uses. Add drives, or delete objects.")
                : Optional.empty();
    }
}
