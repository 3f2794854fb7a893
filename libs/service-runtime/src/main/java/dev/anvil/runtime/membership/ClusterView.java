package dev.anvil.runtime.membership;

import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.setting.HostPort;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An immutable view of the cluster. Finding the node of a drive is one hash look-up.
 *
 * @param version increases with every change, for views of the same peer
 * @param givenUp drives that an operator has removed, singly or with their nodes, including forgotten nodes
 * @param lostSince drives of nodes that were silent for so long that {@code nodes} no longer contains them
 * @param lostNodes the nodes that had those drives
 * @param draining drives that an operator drains, singly or with their nodes, also while they are down
 * @param inMaintenance drives that may be away without being lost, because an operator has announced that
 * @param settling whether the peer has just started and may not know all nodes
 */
public record ClusterView(
        long version,
        boolean settling,
        List<NodeView> nodes,
        Map<DriveId, NodeView> nodesByDrive,
        Set<DriveId> givenUp,
        Map<DriveId, Instant> lostSince,
        Map<DriveId, NodeId> lostNodes,
        Set<DriveId> draining,
        Set<DriveId> inMaintenance) {
    /** Long enough for a weekend. A forgotten announcement must not prevent repairs for good. */
    public static final Duration MAX_MAINTENANCE = Duration.ofDays(3);

    /** The view before the first one arrives, without any node. */
    public static final ClusterView EMPTY = of(0, false, List.of());

    public ClusterView {
        nodes = List.copyOf(nodes);
        nodesByDrive = Map.copyOf(nodesByDrive);
        givenUp = Set.copyOf(givenUp);
        lostSince = Map.copyOf(lostSince);
        lostNodes = Map.copyOf(lostNodes);
        draining = Set.copyOf(draining);
        inMaintenance = Set.copyOf(inMaintenance);
    }

    public static ClusterView of(long version, boolean settling, List<NodeView> nodes) {
        return of(version, settling, nodes, Set.of(), Map.of());
    }

    public static ClusterView of(
            long version,
            boolean settling,
            List<NodeView> nodes,
            Set<DriveId> givenUp,
            Map<DriveId, Instant> lostSince) {
        Map<DriveId, NodeView> byDrive = new HashMap<>();
        for (NodeView node : nodes) {
            for (DriveView drive : node.drives()) {
                // A drive that was moved may still be listed for its former node; the healthier node counts.
                byDrive.merge(drive.id(), node, ClusterView::healthier);
            }
        }
        return new ClusterView(version, settling, nodes, byDrive, givenUp, lostSince, Map.of(), Set.of(), Set.of());
    }

    public ClusterView withDraining(Set<DriveId> drives) {
        return new ClusterView(
                version, settling, nodes, nodesByDrive, givenUp, lostSince, lostNodes, drives, inMaintenance);
    }

    public ClusterView withLostNodes(Map<DriveId, NodeId> byDrive) {
        return new ClusterView(
                version, settling, nodes, nodesByDrive, givenUp, lostSince, byDrive, draining, inMaintenance);
    }

    public ClusterView withMaintenance(Set<DriveId> drives) {
        return new ClusterView(version, settling, nodes, nodesByDrive, givenUp, lostSince, lostNodes, draining, drives);
    }

    /** Returns whether an operator has removed the drive, and no node is listed with it. */
    public boolean isRemoved(DriveId drive) {
        return givenUp.contains(drive) && !nodesByDrive.containsKey(drive);
    }

    public boolean isSlow(DriveId id) {
        return matches(id, DriveView::slow);
    }

    public boolean isRotating(DriveId id) {
        return matches(id, DriveView::rotating);
    }

    private boolean matches(DriveId id, Predicate<DriveView> condition) {
        NodeView node = nodesByDrive.get(id);
        for (DriveView drive : node == null ? List.<DriveView>of() : node.drives()) {
            if (condition.test(drive) && drive.id().equals(id)) {
                return true;
            }
        }
        return false;
    }

    public Optional<NodeView> nodeOf(DriveId drive) {
        return Optional.ofNullable(nodesByDrive.get(drive));
    }

    public List<NodeView> nodes(NodeRole role) {
        return nodes.stream().filter(node -> node.role() == role).toList();
    }

    /** Returns the nodes with this role that are up. */
    public Stream<NodeView> up(NodeRole role) {
        return nodes.stream().filter(node -> node.role() == role && node.state() == NodeState.UP);
    }

    public Stream<HostPort> metadataAddresses() {
        return up(NodeRole.METADATA).map(NodeView::address);
    }

    private static NodeView healthier(NodeView first, NodeView second) {
        if (first.state() == second.state()) {
            return second.since().isAfter(first.since()) ? second : first;
        }
        return first.state().isWorseThan(second.state()) ? second : first;
    }
}
