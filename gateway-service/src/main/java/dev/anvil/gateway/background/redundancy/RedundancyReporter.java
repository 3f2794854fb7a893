package dev.anvil.gateway.background.redundancy;

import dev.anvil.gateway.backend.cluster.BlobRedundancySource;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.membership.ClusterView;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/** Collects what is known about the drives, the blobs and the catalogue. It never answers from an earlier call. */
@Component
public final class RedundancyReporter {
    private final Supplier<ClusterView> view;
    private final BlobRedundancySource blobs;
    private final CatalogueCopiesSource catalogue;

    RedundancyReporter(Supplier<ClusterView> view, BlobRedundancySource blobs, CatalogueCopiesSource catalogue) {
        this.view = view;
        this.blobs = blobs;
        this.catalogue = catalogue;
    }

    public RedundancyReport report() {
        DriveInventory drives = DriveInventory.of(view.get());
        if (drives.total() == 0) {
            return RedundancyReport.unknown(null, "No drive is available.");
        }
        try {
            return new RedundancyAssessment(drives, blobs.current(), catalogue.current()).report();
        } catch (ServiceFailure e) {
            return RedundancyReport.unknown(drives.scheme(), "The catalogue cannot be asked (" + e.message() + ").");
        }
    }
}
