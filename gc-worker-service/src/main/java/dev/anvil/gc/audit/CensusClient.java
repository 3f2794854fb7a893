package dev.anvil.gc.audit;

import dev.anvil.catalogue.redundancy.BlobIdRange;
import dev.anvil.catalogue.redundancy.CensusStep;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.model.DriveId;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** The census of blobs in the catalogue. */
public interface CensusClient {
    /** Counts for a moment with these drives, and requests the repairs that are found. */
    CensusStep advance(DriveTopology drives);

    /** Records the lost drives without counting, and returns those of all workers. */
    Set<DriveId> shareLosses(DriveTopology drives);

    /** Returns a range that no worker has taken within this interval. */
    Optional<BlobIdRange> takeAuditRange(Duration interval);
}
