package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.admin.v1.GetRebalancingRequest;
import dev.anvil.admin.v1.PauseRebalancingRequest;
import dev.anvil.admin.v1.RebalancingState;
import dev.anvil.admin.v1.RebalancingStatus;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.catalogue.rebalancing.RangeProgress;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.blob.RebalancingPassStore;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.v1.RebalancingCatalogueGrpc.RebalancingCatalogueImplBase;
import dev.anvil.metadata.v1.ReportRangeRequest;
import dev.anvil.metadata.v1.ReportRangeResponse;
import dev.anvil.metadata.v1.StartRebalancingRequest;
import dev.anvil.metadata.v1.StartRebalancingResponse;
import dev.anvil.model.task.RebalanceRangeId;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.grpc.server.service.GrpcService;

/** The gRPC service for the state of the rebalancing, used by workers and by the administration API. */
@GrpcService
@ConditionalOnRegionalDatabase
final class RebalancingCatalogueService extends RebalancingCatalogueImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(RebalancingCatalogueService.class);

    private final RebalancingPassStore passes;
    private final Optional<AuditLog> audit;

    /** @param audit present if this process also serves the global database */
    RebalancingCatalogueService(RebalancingPassStore passes, Optional<AuditLog> audit) {
        this.passes = passes;
        this.audit = audit;
    }

    @Override
    public void startRebalancing(StartRebalancingRequest request, StreamObserver<StartRebalancingResponse> observer) {
        respond(observer, () -> {
            Duration repeat = Duration.ofMillis(request.getRepeatMillis());
            if (request.getUrgent()) {
                passes.abandonIfOlderThan(repeat);
            }
            passes.startIfDue(request.getDrivesHash(), repeat, request.getRangeBlobs());
            RebalancingPassStore.Pass pass = passes.current();
            return StartRebalancingResponse.newBuilder()
                    .setPass(pass.number())
                    .addAllOpenRanges(pass.openRanges())
                    .setStatus(message(pass))
                    .build();
        });
    }

    @Override
    public void reportRange(ReportRangeRequest request, StreamObserver<ReportRangeResponse> observer) {
        respond(observer, () -> {
            ReportRangeResponse.Builder response = ReportRangeResponse.newBuilder();
            passes.report(
                            read(request, r -> new RebalanceRangeId(r.getPass(), r.getRange())),
                            read(request, RebalancingCatalogueService::progress))
                    .ifPresent(range -> response.setOpen(true)
                            .setPaused(range.paused())
                            .setAfter(IdBytesConverter.of(range.after()))
                            .setLast(IdBytesConverter.of(range.last()))
                            .setRanges(range.ranges()));
            return response.build();
        });
    }

    private static RangeProgress progress(ReportRangeRequest request) {
        return new RangeProgress(
                request.getMovedBytes(),
                request.hasRemainingBytes() ? OptionalLong.of(request.getRemainingBytes()) : OptionalLong.empty(),
                request.getBytesPerSecond(),
                request.getFailedBlobs(),
                request.getWaiting(),
                request.getFinished());
    }

    @Override
    public void getRebalancing(GetRebalancingRequest request, StreamObserver<RebalancingStatus> observer) {
        respond(observer, () -> message(passes.current()));
    }

    @Override
    public void pauseRebalancing(PauseRebalancingRequest request, StreamObserver<RebalancingStatus> observer) {
        respond(observer, () -> {
            // The audit log is in another database. An extra entry is better than a missing one.
            audit.ifPresent(
                    log -> log.addEntry(request.getPaused() ? "rebalance.pause" : "rebalance.resume", "catalogue", ""));
            passes.setPaused(request.getPaused());
            LOG.info("Rebalancing was changed by an administrator: {}", request.getPaused() ? "paused" : "resumed");
            return message(passes.current());
        });
    }

    private static RebalancingStatus message(RebalancingPassStore.Pass pass) {
        RebalancingStatus.Builder status = RebalancingStatus.newBuilder()
                .setState(
                        switch (pass.state()) {
                            case IDLE -> RebalancingState.REBALANCING_STATE_IDLE;
                            case CHECKING -> RebalancingState.REBALANCING_STATE_CHECKING;
                            case MOVING -> RebalancingState.REBALANCING_STATE_MOVING;
                            case WAITING -> RebalancingState.REBALANCING_STATE_WAITING;
                            case PAUSED -> RebalancingState.REBALANCING_STATE_PAUSED;
                        })
                .setMovedBytes(pass.movedBytes())
                .setRemainingBytes(pass.remainingBytes())
                .setFailedBlobs(pass.failedBlobs())
                .setKeepsOldShards(pass.keepsOldShards())
                .setStartedMillis(pass.started().map(Instant::toEpochMilli).orElse(0L));
        pass.remainingTime().ifPresent(time -> status.setRemainingSeconds(time.toSeconds()));
        return status.build();
    }
}
