package dev.anvil.gateway.backend.cluster;

import dev.anvil.model.DriveId;
import dev.anvil.placement.DriveState;
import dev.anvil.placement.PlacementDrive;
import dev.anvil.placement.PlacementView;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts each new view of membership to the view that placement uses. */
public final class MembershipPlacementViewSource implements PlacementViewSource {
    private final CatalogueMemberCount members;
    private volatile PlacementView current = new PlacementView(List.of());

    public MembershipPlacementViewSource() {
        this(() -> 0);
    }

    MembershipPlacementViewSource(CatalogueMemberCount members) {
        this.members = members;
    }

    @Override
    public PlacementView current() {
        return current;
    }

    public void accept(ClusterView view) {
        Map<DriveId, PlacementDrive> drives = new LinkedHashMap<>();
        for (NodeView node : view.nodes(NodeRole.STORAGE)) {
            for (var drive : node.drives()) {
                // A drive that was moved may be listed for two nodes; nodeOf returns the current one.
                if (view.nodeOf(drive.id()).filter(node::equals).isPresent()) {
                    drives.put(
                            drive.id(),
                            new PlacementDrive(
                                    drive.id(),
                                    node.id(),
                                    node.zone(),
                                    drive.capacityBytes(),
                                    state(view, node, drive)));
                }
            }
        }
        current = new PlacementView(List.copyOf(drives.values()), unlistedNodes(view));
    }

    /** The view omits a node that has been silent for long, or that has yet to return after a stop of all nodes. */
    private int unlistedNodes(ClusterView view) {
        int lost = (int) view.lostSince().keySet().stream()
                .filter(drive ->
                        !view.draining().contains(drive) && !view.givenUp().contains(drive))
                .map(view.lostNodes()::get)
                .distinct()
                .count();
        if (!view.nodesByDrive().keySet().containsAll(view.draining())) {
            return lost;
        }
        int listed = (int) view.nodes(NodeRole.STORAGE).stream()
                .filter(node -> node.state() != NodeState.DECOMMISSIONED)
                .count();
        return Math.max(lost, members.get() - listed);
    }

    private DriveState state(ClusterView view, NodeView node, DriveView drive) {
        if (view.draining().contains(drive.id())) {
            // Unlike other drives that are down, it must not count for the scheme of new blobs.
            return drive.readable() && node.state().mayAnswer() ? DriveState.DRAINING : DriveState.DECOMMISSIONED;
        }
        return switch (node.state()) {
            case UP -> readable(drive, drive.writable() ? DriveState.UP : DriveState.READ_ONLY);
            // Suspect nodes often recover.
            case SUSPECT -> readable(drive, drive.writable() ? DriveState.SUSPECT : DriveState.READ_ONLY);
            case DRAINING -> readable(drive, DriveState.DRAINING);
            case JOINING, DOWN, LOST -> DriveState.DOWN;
            case DECOMMISSIONED -> DriveState.DECOMMISSIONED;
        };
    }

    private static DriveState readable(DriveView drive, DriveState state) {
        return drive.readable() ? state : DriveState.DOWN;
    }
}
