package dev.anvil.gc.rebalance;

import dev.anvil.model.DriveId;
import dev.anvil.placement.RebalanceDrive;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** The drives that rebalancing uses: the readable ones of nodes that are up, unless they are drained. */
@Component
final class AvailableDrives implements Supplier<List<RebalanceDrive>> {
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
                .flatMap(node -> drivesOf(node, view)
                        .filter(drive -> drive.readable() && drive.capacityBytes() > 0)
                        .filter(drive -> !view.draining().contains(drive.id()))
                        .map(drive -> drive(node, drive)))
                .toList();
    }

    /** Returns how many drives each node has, including failed ones that nobody has drained or removed. */
    List<Integer> inServicePerNode() {
        ClusterView view = views.get();
        Stream<Stream<DriveId>> ofListedNodes = view.nodes(NodeRole.STORAGE).stream()
                .filter(node -> node.state() != NodeState.DRAINING && node.state() != NodeState.DECOMMISSIONED)
                .map(node -> drivesOf(node, view).map(DriveView::id));
        // The view does not tell to which nodes the lost drives belong, so they count as one.
        return Stream.concat(ofListedNodes, Stream.of(view.lostSince().keySet().stream()))
                .map(ids -> (int) ids.filter(id -> !view.draining().contains(id) && !view.isRemoved(id))
                        .count())
                .filter(count -> count > 0)
                .toList();
    }

    /** A drive that was moved belongs to its new node. */
    private static Stream<DriveView> drivesOf(NodeView node, ClusterView view) {
        return node.drives().stream()
                .filter(drive -> view.nodeOf(drive.id()).filter(node::equals).isPresent());
    }

    /** Returns the drives that cannot afford to keep replaced shards. */
    Set<DriveId> full() {
        return views.get().nodes(NodeRole.STORAGE).stream()
                .flatMap(node -> node.drives().stream())
                .filter(drive -> drive.readable() && drive.bytesAboveHeadroom() <= 0)
                .map(DriveView::id)
                .collect(Collectors.toSet());
    }

    private static RebalanceDrive drive(NodeView node, DriveView drive) {
        long disk = drive.diskId() == DriveView.UNKNOWN_DISK
                ? drive.id().value().getLeastSignificantBits()
                : drive.diskId();
        // Clients and repairs keep their headroom without a compaction.
        long room = Math.min(drive.bytesForMoves(), drive.space().usableBytes() - drive.headroom());
        return new RebalanceDrive(
                drive.id(),
                node.id(),
                node.zone(),
                disk,
                drive.capacityBytes(),
                drive.writable() ? Math.max(0, room) : 0);
    }
}
