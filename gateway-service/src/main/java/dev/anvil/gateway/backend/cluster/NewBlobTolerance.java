package dev.anvil.gateway.backend.cluster;

import dev.anvil.blob.WritePlan;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.placement.PlacementView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Tells what a blob would survive if it were written now, by placing a sample of large and small blobs. */
public final class NewBlobTolerance {
    private static final int SAMPLE = 128;

    private NewBlobTolerance() {}

    /** Returns empty if too few drives accept shards, so that there are no new blobs. */
    public static Optional<Tolerance> of(PlacementView view, DriveTopology topology) {
        RedundancyScheme preferred = view.schemeForWriting().orElse(RedundancyScheme.copies(1));
        Map<DriveId, DriveTopology.Member> readable = topology.byId();
        List<Tolerance> sample = new ArrayList<>();
        for (long number = 0; number < SAMPLE; number++) {
            List<DriveId> drives = view.drivesFor(new BlobId(new UUID(0x7000, Long.MIN_VALUE | number))).stream()
                    .filter(readable::containsKey)
                    .toList();
            WritePlan large = WritePlan.of(
                    preferred,
                    drives,
                    drive -> Objects.requireNonNull(readable.get(drive)).node());
            for (WritePlan plan : List.of(large, large.asCopies())) {
                if (plan.hasQuorum()) {
                    sample.add(Tolerance.of(
                            plan.drives().stream().map(readable::get).toList(),
                            plan.scheme().data()));
                }
            }
        }
        return sample.stream().reduce(Tolerance::min);
    }
}
