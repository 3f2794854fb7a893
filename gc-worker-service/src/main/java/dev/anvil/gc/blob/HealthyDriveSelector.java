package dev.anvil.gc.blob;

import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.placement.DriveState;
import dev.anvil.placement.PlacementDrive;
import dev.anvil.placement.PlacementView;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Chooses drives for new shards by placement, among the drives that membership considers healthy. */
public final class HealthyDriveSelector implements TargetDriveSelector {
    private final Supplier<ClusterView> views;
    private volatile @Nullable Converted latest;

    private record Converted(ClusterView view, PlacementView placement) {}

    public HealthyDriveSelector(Supplier<ClusterView> views) {
        this.views = views;
    }

    @Override
    public List<DriveId> candidates(BlobLayout blob, Set<DriveId> others) {
        ClusterView view = views.get();
        Converted converted = latest;
        if (converted == null || !converted.view().equals(view)) {
            converted = new Converted(view, placementOf(view));
            latest = converted;
        }
        // A worker on an unreachable node can write there, but other nodes could not read the shard.
        return converted
                .placement()
                .drivesForAdditionalShard(blob.blob(), blob.scheme().parity(), others)
                .stream()
                .sorted(Comparator.comparing(drive ->
                        view.nodeOf(drive).filter(NodeView::unreachable).isPresent()))
                .toList();
    }

    private static PlacementView placementOf(ClusterView view) {
        List<PlacementDrive> drives = new ArrayList<>();
        for (NodeView node : view.nodes(NodeRole.STORAGE)) {
            for (var drive : node.drives()) {
                if (view.nodeOf(drive.id()).filter(node::equals).isPresent()) {
                    // Drives that take no new shards still count as locations of existing ones.
                    boolean acceptsShards = node.state() == NodeState.UP && drive.writable();
                    DriveState state = acceptsShards ? DriveState.UP : DriveState.READ_ONLY;
                    drives.add(new PlacementDrive(drive.id(), node.id(), node.zone(), drive.capacityBytes(), state));
                }
            }
        }
        return new PlacementView(drives);
    }
}
