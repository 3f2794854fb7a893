package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;

import dev.anvil.admin.v1.GetRebalancingRequest;
import dev.anvil.admin.v1.PauseRebalancingRequest;
import dev.anvil.admin.v1.RebalancingStatus;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.blob.RebalancingPassStore;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.v1.RebalancingCatalogueGrpc.RebalancingCatalogueImplBase;
import dev.anvil.metadata.v1.ReportRangeRequest;
import dev.anvil.metadata.v1.ReportRangeResponse;
import dev.anvil.metadata.v1.StartRebalancingRequest;
import dev.anvil.metadata.v1.StartRebalancingResponse;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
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
            if (request.hasRepeatMillis()) {
                passes.startIfDue(
                        request.getDrivesHash(), Duration.ofMillis(request.getRepeatMillis()), request.getRangeBlobs());
            }
            if (request.hasRescanMillis()) {
                passes.repeatUrgentScan(Duration.ofMillis(request.getRescanMillis()));
            }
            return passes.current();
        });
    }

    @Override
    public void reportRange(ReportRangeRequest request, StreamObserver<ReportRangeResponse> observer) {
        respond(observer, () -> passes.report(request));
    }

    @Override
    public void getRebalancing(GetRebalancingRequest request, StreamObserver<RebalancingStatus> observer) {
        respond(observer, () -> passes.current().getStatus());
    }

    @Override
    public void pauseRebalancing(PauseRebalancingRequest request, StreamObserver<RebalancingStatus> observer) {
        respond(observer, () -> {
            // The audit log is in another database. An extra entry is better than a missing one.
            audit.ifPresent(
                    log -> log.addEntry(request.getPaused() ? "rebalance.pause" : "rebalance.resume", "catalogue", ""));
            passes.setPaused(request.getPaused());
            LOG.info("Rebalancing was changed by an administrator: {}", request.getPaused() ? "paused" : "resumed");
            return passes.current().getStatus();
        });
    }
}
