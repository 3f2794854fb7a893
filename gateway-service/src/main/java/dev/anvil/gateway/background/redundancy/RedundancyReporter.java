package dev.anvil.gateway.background.redundancy;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callWithRetries;

import dev.anvil.catalogue.peer.BlobRedundancy;
import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.gateway.backend.cluster.NewBlobTolerance;
import dev.anvil.gateway.backend.cluster.PlacementViewSource;
import dev.anvil.metadata.v1.CatalogueHealthGrpc;
import dev.anvil.metadata.v1.CatalogueHealthGrpc.CatalogueHealthBlockingStub;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.CensusCatalogueGrpc.CensusCatalogueBlockingStub;
import dev.anvil.metadata.v1.CensusGroup.Condition;
import dev.anvil.metadata.v1.DescribeCopiesRequest;
import dev.anvil.metadata.v1.GetCensusRequest;
import dev.anvil.model.redundancy.CatalogueCopies;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.status.CopiesProtoConverter;
import io.grpc.Channel;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/** Collects what is known about the drives, the blobs and the catalogue. It never answers from an earlier call. */
@Component
public final class RedundancyReporter {
    private final Supplier<ClusterView> view;
    private final PlacementViewSource placement;
    private final CensusCatalogueBlockingStub census;
    private final CatalogueHealthBlockingStub health;

    RedundancyReporter(Supplier<ClusterView> view, PlacementViewSource placement, Channel metadata) {
        this.view = view;
        this.placement = placement;
        this.census = CensusCatalogueGrpc.newBlockingStub(metadata);
        this.health = CatalogueHealthGrpc.newBlockingStub(metadata);
    }

    public RedundancyReport report() {
        DriveInventory drives = DriveInventory.of(view.get());
        if (drives.total() == 0) {
            return RedundancyReport.unknown(null, "No drive is available.");
        }
        try {
            return new RedundancyAssessment(drives, blobs(), copies()).report();
        } catch (ServiceFailure e) {
            return RedundancyReport.unknown(drives.scheme(), "The catalogue cannot be asked (" + e.message() + ").");
        }
    }

    /** Returns why a rolling update must not stop the next node yet, if the objects are a reason. */
    public Optional<String> obstacleToStop() {
        try {
            Tolerance newBlobs = NewBlobTolerance.of(placement.current(), DriveTopology.of(view.get()))
                    .orElse(Tolerance.NONE);
            return obstacleToStop(
                    blobs(), newBlobs, DriveInventory.of(view.get()).missing());
        } catch (ServiceFailure e) {
            return Optional.of("The catalogue cannot be asked (" + e.message() + ").");
        }
    }

    /** Waits only for what can improve, so that a store without redundancy or with a lost object can be updated. */
    static Optional<String> obstacleToStop(BlobRedundancy blobs, Tolerance newBlobs, int missingDrives) {
        long waiting = blobs.in(Condition.REPAIRING)
                .plus(blobs.in(Condition.DRIVE_ABSENT))
                .blobs();
        if (blobs.isCounting()) {
            return Optional.of("The objects are being counted.");
        }
        if (waiting > 0) {
            return Optional.of("Objects that wait for a repair or for a missing drive: " + waiting + ".");
        }
        if (newBlobs.nodes() > 0
                && blobs.count(group -> group.getCondition() == Condition.COMPLETE
                                        && group.getSurvives().getNodes() < 1)
                                .blobs()
                        > 0) {
            return Optional.of("Objects have too many shards on one node, until rebalancing has spread them.");
        }
        boolean dependOnEveryNode =
                blobs.degraded().blobs() > 0 && blobs.survives().nodes() < 1;
        return dependOnEveryNode
                        && (missingDrives > 0 || blobs.in(Condition.NO_TARGET).blobs() > 0)
                ? Optional.of("Objects lack shards that cannot be rebuilt, and need every node: see `anvil status`.")
                : Optional.empty();
    }

    private BlobRedundancy blobs() {
        DriveTopology drives = DriveTopology.of(view.get());
        GetCensusRequest.Builder request =
                GetCensusRequest.newBuilder().setDrives(CensusProtoConverter.message(drives));
        NewBlobTolerance.of(placement.current(), drives)
                .map(CensusProtoConverter::message)
                .ifPresent(request::setNewBlobs);
        return new BlobRedundancy(callWithRetries(() -> census.getCensus(request.build())));
    }

    private CatalogueCopies copies() {
        return CopiesProtoConverter.copies(
                callWithRetries(() -> health.describeCopies(DescribeCopiesRequest.getDefaultInstance())));
    }
}
