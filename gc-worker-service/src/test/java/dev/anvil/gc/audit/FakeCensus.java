package dev.anvil.gc.audit;

import dev.anvil.catalogue.redundancy.AuditRange;
import dev.anvil.catalogue.redundancy.BlobIdRange;
import dev.anvil.catalogue.redundancy.CensusStep;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.model.DriveId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Records what workers report, and answers what the test has set. */
final class FakeCensus implements CensusClient {
    final List<DriveTopology> reports = new ArrayList<>();
    final Set<DriveId> lost = new HashSet<>();
    final Set<DriveId> needed = new HashSet<>();
    final Deque<BlobIdRange> dueRanges = new ArrayDeque<>();
    final List<AuditRange> finishedRanges = new ArrayList<>();
    final List<Optional<DriveId>> requestedAudits = new ArrayList<>();
    boolean idle = true;
    boolean complete;

    @Override
    public CensusStep advance(DriveTopology drives) {
        reports.add(drives);
        return new CensusStep(false, idle, shareLosses(drives), needed, complete);
    }

    @Override
    public Set<DriveId> shareLosses(DriveTopology drives) {
        lost.addAll(drives.lost());
        return lost;
    }

    @Override
    public Optional<AuditRange> takeAuditRange(Duration interval) {
        return Optional.ofNullable(dueRanges.poll()).map(ids -> new AuditRange(ids, 1));
    }

    @Override
    public void finishAuditRange(AuditRange range) {
        finishedRanges.add(range);
    }

    @Override
    public void requestAudit(Optional<DriveId> incomplete) {
        requestedAudits.add(incomplete);
    }
}
