package dev.anvil.gc.rebalance;

import dev.anvil.placement.RebalanceDrive;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import java.util.List;
import java.util.function.Supplier;

/** The drives that rebalancing uses: the readable ones of nodes that are up. */
final class AvailableDrives implements Supplier<List<RebalanceDrive>> {
    /** The rest of a drive is left to clients and repairs. */
    private static final double MAX_USED_SHARE = 0.9;

    private final Supplier<ClusterView> views;

    AvailableDrives(Supplier<ClusterView> views) {
        this.views = views;
    }

    @Override
    public List<RebalanceDrive> get() {
        ClusterView view = views.get();
        if (view.settling()) {
            return List.of();
        }
        return view.nodes(NodeRole.STORAGE).stream()
                // A worker on an unreachable node could move shards there, which other nodes could not read.
                .filter(node -> node.state() == NodeState.UP && !node.unreachable())
                .flatMap(node -> node.drives().stream()
                        .filter(drive -> drive.readable() && drive.capacityBytes() > 0)
                        // A drive that was moved belongs to its new node.
                        .filter(drive ->
                                view.nodeOf(drive.id()).filter(node::equals).isPresent())
                        .map(drive -> drive(node, drive)))
                .toList();
    }

    private static RebalanceDrive drive(NodeView node, DriveView drive) {
        long disk = drive.diskId() == DriveView.UNKNOWN_DISK
                ? drive.id().value().getLeastSignificantBits()
                : drive.diskId();
        long room = (long) (drive.capacityBytes() * MAX_USED_SHARE) - drive.usedBytes();
        return new RebalanceDrive(
                drive.id(),
                node.id(),
                node.zone(),
                disk,
                drive.capacityBytes(),
                drive.writable() ? Math.max(0, room) : 0);
    }
}
