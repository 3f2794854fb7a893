package dev.anvil.gateway.background.redundancy;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callWithRetries;

import dev.anvil.catalogue.peer.BlobRedundancy;
import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.gateway.backend.cluster.NewBlobTolerance;
import dev.anvil.gateway.backend.cluster.PlacementViewSource;
import dev.anvil.metadata.v1.CatalogueHealthGrpc;
import dev.anvil.metadata.v1.CatalogueHealthGrpc.CatalogueHealthBlockingStub;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.CensusCatalogueGrpc.CensusCatalogueBlockingStub;
import dev.anvil.metadata.v1.DescribeCopiesRequest;
import dev.anvil.metadata.v1.GetCensusRequest;
import dev.anvil.model.redundancy.CatalogueCopies;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.status.CopiesProtoConverter;
import io.grpc.Channel;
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
