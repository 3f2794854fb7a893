package dev.anvil.client;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Whether a running drain of a node can continue. Unlike a {@link DrainPreview}, this needs only the view.
 *
 * @param otherDrives the number of drives of other nodes that take shards
 */
public record DrainFeasibility(long otherDrives, DriveSpace elsewhere) {
    private static final double MIN_FREE_SHARE = 0.2;

    public static DrainFeasibility of(NodeInfo drained, Collection<NodeInfo> nodes) {
        List<NodeInfo> others = nodes.stream()
                .filter(node -> !node.nodeId().equals(drained.nodeId()))
                .toList();

        return new DrainFeasibility(
                others.stream()
                        .flatMap(node -> node.drives().stream())
                        .filter(NodeInfo.Drive::isWritable)
                        .count(),
                DriveSpace.of(others));
    }

    /** Returns why the drain is not expected to finish, and what to do. */
    public Optional<String> obstacle() {
        if (otherDrives == 0) {
            return Optional.of(
                    "No other node has a drive that takes shards, so nothing can move and uploads would fail."
                            + " Add a node first.");
        }
        return elsewhere.freeBytes() < MIN_FREE_SHARE * elsewhere.totalBytes()
                ? Optional.of("The other drives have little free space. Add drives, or delete objects.")
                : Optional.empty();
    }
}
