package dev.anvil.gc.audit;

import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.metadata.v1.AdvanceCensusRequest;
import dev.anvil.metadata.v1.AuditRange;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.CensusStep;
import dev.anvil.metadata.v1.FinishAuditRangeResponse;
import dev.anvil.metadata.v1.RequestAuditResponse;
import dev.anvil.model.DriveId;
import dev.anvil.testkit.FakeChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Records what workers report, and answers what the test has set. */
final class FakeCensus {
    final List<DriveTopology> reports = new ArrayList<>();
    final Set<DriveId> lost = new HashSet<>();
    final Set<DriveId> needed = new HashSet<>();
    final Deque<AuditRange> dueRanges = new ArrayDeque<>();
    final List<AuditRange> finishedRanges = new ArrayList<>();
    final List<Optional<DriveId>> requestedAudits = new ArrayList<>();
    boolean idle = true;
    boolean complete;

    final FakeChannel channel = new FakeChannel()
            .on(CensusCatalogueGrpc.getAdvanceCensusMethod(), this::advance)
            .on(
                    CensusCatalogueGrpc.getTakeAuditRangeMethod(),
                    _ -> Objects.requireNonNullElse(dueRanges.poll(), AuditRange.getDefaultInstance()))
            .on(CensusCatalogueGrpc.getFinishAuditRangeMethod(), range -> {
                finishedRanges.add(range);
                return FinishAuditRangeResponse.getDefaultInstance();
            })
            .on(CensusCatalogueGrpc.getRequestAuditMethod(), request -> {
                requestedAudits.add(Optional.of(request.getIncompleteDriveId())
                        .filter(id -> !id.isEmpty())
                        .map(DriveId::parse));
                return RequestAuditResponse.getDefaultInstance();
            });

    private CensusStep advance(AdvanceCensusRequest request) {
        DriveTopology drives = CensusProtoConverter.topology(request.getDrives());
        if (!request.getSkipCount()) {
            reports.add(drives);
        }
        lost.addAll(drives.lost());
        return CensusStep.newBuilder()
                .setIdle(idle)
                .addAllLostDrives(CensusProtoConverter.texts(lost))
                .addAllNeededDrives(CensusProtoConverter.texts(needed))
                .setComplete(complete)
                .build();
    }
}
