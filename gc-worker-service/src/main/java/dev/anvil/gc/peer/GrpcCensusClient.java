package dev.anvil.gc.peer;

import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.catalogue.redundancy.AuditRange;
import dev.anvil.catalogue.redundancy.BlobIdRange;
import dev.anvil.catalogue.redundancy.CensusStep;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.gc.audit.CensusClient;
import dev.anvil.metadata.v1.AdvanceCensusRequest;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.CensusCatalogueGrpc.CensusCatalogueBlockingStub;
import dev.anvil.metadata.v1.FinishAuditRangeRequest;
import dev.anvil.metadata.v1.RequestAuditRequest;
import dev.anvil.metadata.v1.TakeAuditRangeRequest;
import dev.anvil.model.DriveId;
import io.grpc.Channel;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Accesses the census through the metadata service. */
@Component
final class GrpcCensusClient implements CensusClient {
    /** A step takes much longer than usual if its blobs are not cached. */
    private static final Duration STEP_DEADLINE = Duration.ofMinutes(1);

    private final CensusCatalogueBlockingStub stub;

    GrpcCensusClient(Channel channel) {
        this.stub = CensusCatalogueGrpc.newBlockingStub(channel);
    }

    @Override
    public CensusStep advance(DriveTopology drives) {
        return step(drives, false);
    }

    @Override
    public Set<DriveId> shareLosses(DriveTopology drives) {
        return step(drives, true).lostDrives();
    }

    private CensusStep step(DriveTopology drives, boolean skipCount) {
        AdvanceCensusRequest request = AdvanceCensusRequest.newBuilder()
                .setSkipCount(skipCount)
                .setDrives(CensusProtoConverter.message(drives))
                .build();
        return CensusProtoConverter.step(CatalogueCallExecutor.callOnce(
                () -> stub.withDeadlineAfter(STEP_DEADLINE).advanceCensus(request)));
    }

    @Override
    public Optional<AuditRange> takeAuditRange(Duration interval) {
        TakeAuditRangeRequest request = TakeAuditRangeRequest.newBuilder()
                .setIntervalSeconds(Math.clamp(interval.toSeconds(), 1, Integer.MAX_VALUE))
                .build();
        return Optional.of(CatalogueCallExecutor.callOnce(() -> stub.takeAuditRange(request)))
                .filter(range -> !range.getAfter().isEmpty())
                .map(range -> new AuditRange(
                        new BlobIdRange(
                                IdBytesConverter.blob(range.getAfter()), IdBytesConverter.blob(range.getLast())),
                        range.getRound()));
    }

    @Override
    public void finishAuditRange(AuditRange range) {
        FinishAuditRangeRequest request = FinishAuditRangeRequest.newBuilder()
                .setAfter(IdBytesConverter.of(range.ids().after()))
                .setLast(IdBytesConverter.of(range.ids().last()))
                .setRound(range.round())
                .build();
        var _ = CatalogueCallExecutor.callOnce(() -> stub.finishAuditRange(request));
    }

    @Override
    public void requestAudit(Optional<DriveId> incomplete) {
        RequestAuditRequest.Builder request = RequestAuditRequest.newBuilder();
        incomplete.map(DriveId::toString).ifPresent(request::setIncompleteDriveId);
        var _ = CatalogueCallExecutor.callOnce(() -> stub.requestAudit(request.build()));
    }
}
