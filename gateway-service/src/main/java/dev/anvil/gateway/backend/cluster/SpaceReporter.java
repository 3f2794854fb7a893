package dev.anvil.gateway.backend.cluster;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callWithRetries;

import dev.anvil.admin.v1.GetSpaceRequest;
import dev.anvil.admin.v1.SpaceDescription;
import dev.anvil.admin.v1.SpaceDescriptionOrBuilder;
import dev.anvil.gateway.backend.cluster.UsableCapacityCalculator.Capacities;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.CensusCatalogueGrpc.CensusCatalogueBlockingStub;
import dev.anvil.model.DriveId;
import dev.anvil.placement.PlacementView;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import io.grpc.Channel;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Combines what the catalogue and the drives know about the space. */
@Component
public final class SpaceReporter implements Supplier<SpaceDescription> {
    private final Supplier<ClusterView> views;
    private final PlacementViewSource placement;
    private final CensusCatalogueBlockingStub census;
    private final UsableCapacityCalculator calculator =
            new UsableCapacityCalculator(UsableCapacityCalculator.OWN_THREAD, Duration.ofSeconds(1));

    SpaceReporter(Supplier<ClusterView> views, PlacementViewSource placement, Channel metadata) {
        this.views = views;
        this.placement = placement;
        this.census = CensusCatalogueGrpc.newBlockingStub(metadata);
    }

    @Override
    public SpaceDescription get() {
        SpaceDescription counted = callWithRetries(() -> census.getSpace(GetSpaceRequest.getDefaultInstance()));
        ClusterView view = views.get();
        long used = sum(view, DriveView::usedBytes);
        long shards = used - sum(view, drive -> drive.space().deadBytes());
        double scale = counted.getEstimated() ? (double) shards / Math.max(1, shardBytes(counted)) : 1;
        SpaceDescription.Builder space = counted.toBuilder()
                .setObjectBytes((long) (scale * counted.getObjectBytes()))
                .setHistoryBytes((long) (scale * counted.getHistoryBytes()))
                .setParityBytes((long) (scale * counted.getParityBytes()))
                .setDeletedBytes((long) (scale * counted.getDeletedBytes()));
        Capacities capacities = capacities(placement.current(), view);
        UsableCapacity large = capacities.large();
        // Garbage adds to the usable capacity, but is not shown as free.
        long garbage = sum(view, drive -> drive.bytesUntilFull() - drive.space().usableBytes());
        return space.setGarbageBytes(Math.max(0, used - shardBytes(space)))
                .setIndexBytes(sum(view, drive -> drive.space().indexBytes()))
                .setPreparedBytes(sum(view, drive -> drive.space().preparedBytes()))
                .setRoomBytes(large.objectBytes())
                .setWeakRoomBytes(large.objectBytes() - large.protectedBytes())
                .setUnusableBytes(Math.max(0, large.unusableBytes() - garbage))
                .setRoomForSmallBytes(capacities.small().objectBytes())
                .build();
    }

    private Capacities capacities(PlacementView drives, ClusterView view) {
        Map<DriveId, Long> free = UsableCapacity.freeBytes(view, NodeState::mayAnswer, DriveView::bytesUntilFull);
        Set<DriveId> slow = free.keySet().stream().filter(view::isSlow).collect(Collectors.toSet());
        return calculator.capacities(drives, free, slow);
    }

    private static long shardBytes(SpaceDescriptionOrBuilder space) {
        return space.getObjectBytes() + space.getHistoryBytes() + space.getParityBytes() + space.getDeletedBytes();
    }

    private static long sum(ClusterView view, ToLongFunction<DriveView> bytes) {
        return view.nodes(NodeRole.STORAGE).stream()
                .filter(node -> !node.state().isWorseThan(NodeState.DOWN))
                .flatMap(node -> node.drives().stream())
                .mapToLong(bytes)
                .sum();
    }
}
