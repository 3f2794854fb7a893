package dev.anvil.client;

import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.placement.DriveState;
import dev.anvil.placement.NodeFailureTolerance;
import dev.anvil.placement.PlacementDrive;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * How many failures new objects survive.
 *
 * @param scheme the erasure coding scheme, for example {@code 4+2}
 * @param drives the number of drives that may be lost
 * @param nodes the number of nodes that may be lost with all of their drives
 */
public record FailureTolerance(String scheme, int drives, int nodes) {
    /**
     * Returns empty if the nodes have no drives. Drives that are lost, removed or unreachable for other nodes do not
     * count; those that are down do.
     */
    public static Optional<FailureTolerance> of(Collection<NodeInfo> nodes) {
        List<PlacementDrive> drives = nodes.stream()
                .flatMap(node -> node.drives().stream()
                        .filter(drive -> !drive.isGone() && !drive.isUnreachable())
                        .map(drive -> toPlacementDrive(node, drive)))
                .toList();
        if (drives.isEmpty()) {
            return Optional.empty();
        }
        RedundancyScheme scheme = RedundancyScheme.forDrives(drives.size());
        return Optional.of(new FailureTolerance(
                scheme.toString(), scheme.parity(), NodeFailureTolerance.toleratedNodeFailures(drives, scheme)));
    }

    private static PlacementDrive toPlacementDrive(NodeInfo node, NodeInfo.Drive drive) {
        return new PlacementDrive(
                DriveId.parse(drive.driveId()),
                new NodeId(UUID.nameUUIDFromBytes(node.nodeId().getBytes(StandardCharsets.UTF_8))),
                node.zone(),
                Math.max(1, drive.capacityBytes()),
                DriveState.UP);
    }
}
