package dev.anvil.gc.drain;

import dev.anvil.blob.BlobIoSettings;
import dev.anvil.blob.WritePlan;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.redundancy.RemainingDrives;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.blob.TargetDriveSelector;
import dev.anvil.gc.move.BlobMover;
import dev.anvil.gc.move.MoveResult;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardPlacement;
import dev.anvil.placement.Relocation;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Moves the shard of one blob off a drive, or rewrites the blob if too few drives remain for its scheme. */
@Component
final class ShardMover {
    /** The number of target drives that one run tries for a shard. */
    private static final int MAX_TARGETS = 3;

    private static final String NODE_IS_NEEDED = "a node is down, and without it the blob would not survive the loss"
            + " of another one: bring the node back, or drain or decommission it";

    /** @param awaitsANode whether three or more nodes remain, and one of them is unavailable or lost */
    private record Drives(ClusterView view, RemainingDrives remaining, boolean awaitsANode) {
        static Drives of(ClusterView view) {
            RemainingDrives remaining = new RemainingDrives(view);
            List<NodeState> states = remaining.listed().values().stream()
                    .filter(node -> node.state() != NodeState.DRAINING)
                    .distinct()
                    .map(NodeView::state)
                    .collect(Collectors.toCollection(ArrayList::new));
            // Lost nodes count as one awaited node, because after a power failure a slow node is also reported as lost.
            if (!view.draining().containsAll(view.lostSince().keySet())) {
                states.add(NodeState.LOST);
            }
            return new Drives(
                    view, remaining, states.size() > 2 && states.stream().anyMatch(state -> state != NodeState.UP));
        }

        /** Returns whether the node of the target would get too many shards while another node is awaited. */
        boolean mustWait(RedundancyScheme scheme, DriveId target, Collection<DriveId> others) {
            if (!awaitsANode || scheme.parity() == 0) {
                return false;
            }
            Optional<NodeView> node = view.nodeOf(target);
            long neighbours = others.stream()
                    .filter(other -> !other.equals(target) && view.nodeOf(other).equals(node))
                    .count();
            return neighbours >= scheme.parity();
        }
    }

    private final BlobCatalogue catalogue;
    private final BlobMover mover;
    private final TargetDriveSelector targets;
    private final Supplier<ClusterView> views;
    private volatile Drives latest = Drives.of(ClusterView.EMPTY);

    ShardMover(BlobCatalogue catalogue, BlobMover mover, TargetDriveSelector targets, Supplier<ClusterView> views) {
        this.catalogue = catalogue;
        this.mover = mover;
        this.targets = targets;
        this.views = views;
    }

    /** Returns empty if the task of another drive rewrites the blob, so that not all of them do it at once. */
    Optional<MoveResult> moveFrom(DriveId drive, BlobId blob) {
        if (!(catalogue.lookUp(blob) instanceof BlobStatus.Live live)) {
            return Optional.of(new MoveResult.Changed());
        }
        // A drive holds at most one shard of a blob.
        Map<DriveId, Integer> slots = new LinkedHashMap<>();
        new TreeMap<>(live.layout().shards()).forEach((slot, shard) -> slots.put(shard.drive(), slot));
        Integer slot = slots.get(drive);
        if (slot == null) {
            return Optional.of(new MoveResult.Changed());
        }
        Drives drives = drives();
        ClusterView view = drives.view();
        RedundancyScheme scheme = drives.remaining()
                .schemeFor(live.layout().scheme(), live.layout().length() <= BlobIoSettings.DEFAULT.smallBytes());
        if (scheme.equals(live.layout().scheme())
                || !view.draining().contains(drive)
                || !knowsAll(view, slots.keySet())) {
            // Shards that leave must not count against their zones and nodes.
            Set<DriveId> staying = new HashSet<>(slots.keySet());
            staying.remove(drive);
            staying.removeAll(view.draining());
            return Optional.of(move(live, slot, staying, drives));
        }
        return slots.keySet().stream()
                .filter(view.draining()::contains)
                .findFirst()
                .filter(drive::equals)
                .map(_ -> rewrite(live, scheme, drives));
    }

    private Drives drives() {
        ClusterView view = views.get();
        Drives drives = latest;
        if (!drives.view().equals(view)) {
            drives = Drives.of(view);
            latest = drives;
        }
        return drives;
    }

    /** After a restart of the members, a node that is down may be missing from the view. */
    private static boolean knowsAll(ClusterView view, Set<DriveId> drives) {
        return !view.settling()
                && drives.stream()
                        .allMatch(drive -> view.nodeOf(drive).isPresent()
                                || view.lostSince().containsKey(drive)
                                || view.isRemoved(drive));
    }

    private MoveResult rewrite(BlobStatus.Live live, RedundancyScheme scheme, Drives drives) {
        ClusterView view = drives.view();
        BlobLayout layout = live.layout();
        long bytes = scheme.shardBytes(layout.length());
        List<DriveId> candidates = targets.candidates(layout, Set.of()).stream()
                .filter(drive -> find(view, drive).anyMatch(found -> found.bytesAboveHeadroom() >= bytes))
                .toList();
        WritePlan plan =
                WritePlan.of(scheme, candidates, drive -> view.nodeOf(drive).map(NodeView::id));
        if (!plan.scheme().equals(scheme) || plan.drives().size() < scheme.shards()) {
            return new MoveResult.Failed("too few drives work and have room for " + scheme
                    + ": bring back or add drives, or delete objects or old backups");
        }
        if (plan.drives().stream().anyMatch(drive -> drives.mustWait(scheme, drive, plan.drives()))) {
            return new MoveResult.Failed(NODE_IS_NEEDED);
        }
        Map<Integer, DriveId> slots = new HashMap<>();
        plan.drives().forEach(drive -> slots.put(slots.size(), drive));
        // Replaced shards are kept for backups only while the larger shards of further rewrites fit beside them.
        double growth = (double) layout.scheme().data() / scheme.data() - 1;
        boolean needsSpace = layout.shards().values().stream()
                .map(ShardPlacement::drive)
                .filter(drive -> !view.draining().contains(drive))
                .flatMap(drive -> find(view, drive))
                .anyMatch(drive -> drive.bytesForMoves() < growth * drive.usedBytes());
        return mover.move(live, new Relocation(scheme, slots), needsSpace);
    }

    private static Stream<DriveView> find(ClusterView view, DriveId id) {
        return view.nodeOf(id).stream()
                .flatMap(node -> node.drives().stream())
                .filter(drive -> drive.id().equals(id));
    }

    private MoveResult move(BlobStatus.Live live, int slot, Set<DriveId> usedDrives, Drives drives) {
        BlobLayout layout = live.layout();
        List<DriveId> available = targets.candidates(layout, usedDrives);
        if (available.isEmpty()) {
            return new MoveResult.Failed("every available drive already has a shard of this blob: add drives");
        }
        List<DriveId> candidates = available.stream()
                .filter(target -> !drives.mustWait(layout.scheme(), target, usedDrives))
                .limit(MAX_TARGETS)
                .toList();
        if (candidates.isEmpty()) {
            return new MoveResult.Failed(NODE_IS_NEEDED);
        }
        List<String> refusals = new ArrayList<>();
        for (DriveId target : candidates) {
            MoveResult result = mover.move(live, new Relocation(layout.scheme(), Map.of(slot, target)), false);
            if (!(result instanceof MoveResult.Refused refused)) {
                return result;
            }
            refusals.add("drive " + target + ": " + refused.reason());
        }
        return new MoveResult.Failed("no drive accepts the shard " + refusals);
    }
}
