package dev.anvil.gc.reconcile;

import dev.anvil.blob.BlobIoSettings;
import dev.anvil.catalogue.redundancy.RemainingDrives;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.placement.PlannerDrive;
import dev.anvil.placement.PlannerView;
import dev.anvil.placement.ShardPlanner;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Provides a planner for the current view of membership. Thread-safe. */
final class PlannerSource {
    private static final int SMALL_BYTES = BlobIoSettings.DEFAULT.smallBytes();

    private final Supplier<ClusterView> views;
    private final Map<DriveId, Long> loads;
    private final double allowedDifference;
    private ClusterView view = ClusterView.EMPTY;
    private @Nullable ShardPlanner planner;

    /** For repairs and drains, which need no loads. */
    PlannerSource(Supplier<ClusterView> views) {
        this(views, Map.of(), 1);
    }

    PlannerSource(Supplier<ClusterView> views, Map<DriveId, Long> loads, double allowedDifference) {
        this.views = views;
        this.loads = new HashMap<>(loads);
        this.allowedDifference = allowedDifference;
    }

    synchronized ShardPlanner current() {
        ClusterView latest = views.get();
        if (planner == null || !latest.equals(view)) {
            view = latest;
            planner = new ShardPlanner(convert(latest), loads, allowedDifference, SMALL_BYTES);
        }
        return planner;
    }

    static PlannerView convert(ClusterView view) {
        List<PlannerDrive> drives = view.nodes(NodeRole.STORAGE).stream()
                .flatMap(node -> node.drives().stream()
                        // A drive that was moved belongs to its new node.
                        .filter(drive ->
                                view.nodeOf(drive.id()).filter(node::equals).isPresent())
                        .map(drive -> convert(node, drive)))
                .toList();
        RemainingDrives remaining = new RemainingDrives(view);
        return new PlannerView(
                drives,
                view.draining(),
                remaining.scheme(),
                blob -> knowsAllDrives(view, blob)
                        ? remaining.schemeFor(blob.scheme(), blob.length() <= SMALL_BYTES)
                        : blob.scheme(),
                awaitsANode(view, remaining));
    }

    private static PlannerDrive convert(NodeView node, DriveView drive) {
        long disk = drive.diskId() == DriveView.UNKNOWN_DISK
                ? drive.id().value().getLeastSignificantBits()
                : drive.diskId();
        PlannerDrive.State state = stateOf(node, drive);
        // Clients and repairs keep their headroom without a compaction.
        long bytesForMoves = Math.min(drive.bytesForMoves(), drive.space().usableBytes() - drive.headroom());
        return new PlannerDrive(
                drive.id(),
                node.id(),
                node.zone(),
                disk,
                state,
                Math.max(1, drive.capacityBytes()),
                drive.bytesAboveHeadroom(),
                state == PlannerDrive.State.UP ? Math.max(0, bytesForMoves) : 0);
    }

    private static PlannerDrive.State stateOf(NodeView node, DriveView drive) {
        boolean answers = node.state() == NodeState.UP || node.state() == NodeState.DRAINING;
        if (!answers || !drive.readable() || drive.capacityBytes() == 0) {
            return PlannerDrive.State.ABSENT;
        }
        if (node.unreachable()) {
            return drive.writable() ? PlannerDrive.State.UNREACHABLE : PlannerDrive.State.ABSENT;
        }
        if (!drive.writable()) {
            return PlannerDrive.State.READ_ONLY;
        }
        return drive.slow() ? PlannerDrive.State.SLOW : PlannerDrive.State.UP;
    }

    /** After a restart of the members, a node that is down may be missing from the view. */
    private static boolean knowsAllDrives(ClusterView view, BlobLayout blob) {
        return !view.settling()
                && blob.drives().values().stream()
                        .allMatch(drive -> view.nodeOf(drive).isPresent()
                                || view.lostSince().containsKey(drive)
                                || view.isRemoved(drive));
    }

    /** Lost nodes count as one awaited node, because after a power failure a slow node is also reported as lost. */
    private static boolean awaitsANode(ClusterView view, RemainingDrives remaining) {
        Set<NodeView> nodes = Set.copyOf(remaining.listed().values());
        return view.draining().containsAll(view.lostSince().keySet())
                ? nodes.size() > 2 && nodes.stream().anyMatch(node -> node.state() != NodeState.UP)
                : nodes.size() >= 2;
    }
}
