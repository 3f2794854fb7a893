package dev.anvil.gc.audit;

import dev.anvil.catalogue.redundancy.AuditRange;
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

    /** Returns a range whose audit was requested, or that no worker has taken within this interval. */
    Optional<AuditRange> takeAuditRange(Duration interval);

    /** Records that the range was compared with all readable drives. */
    void finishAuditRange(AuditRange range);

    /** Makes all ranges due. A drive that was found to lack shards does not count until they are finished. */
    void requestAudit(Optional<DriveId> incomplete);
}
