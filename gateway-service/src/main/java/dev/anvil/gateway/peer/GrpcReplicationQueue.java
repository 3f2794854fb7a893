package dev.anvil.gateway.peer;

import dev.anvil.admin.v1.ReplicationTarget;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.catalogue.peer.ReplicationProtoConverter;
import dev.anvil.catalogue.queue.UnreplicatedVersion;
import dev.anvil.gateway.background.replication.NamedReplicationTarget;
import dev.anvil.gateway.background.replication.ReplicationQueue;
import dev.anvil.metadata.v1.ExtendVersionLeasesRequest;
import dev.anvil.metadata.v1.GetReplicationTargetRequest;
import dev.anvil.metadata.v1.LeaseVersionsRequest;
import dev.anvil.metadata.v1.ReplicationCatalogueGrpc;
import dev.anvil.metadata.v1.ReplicationCatalogueGrpc.ReplicationCatalogueBlockingStub;
import dev.anvil.metadata.v1.ReplicationOutcome;
import dev.anvil.metadata.v1.ReportReplicationRequest;
import dev.anvil.metadata.v1.ReportReplicationResponse;
import dev.anvil.model.BucketId;
import io.grpc.Channel;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

@Component
final class GrpcReplicationQueue implements ReplicationQueue {
    private final ReplicationCatalogueBlockingStub stub;

    GrpcReplicationQueue(Channel channel) {
        this.stub = ReplicationCatalogueGrpc.newBlockingStub(channel);
    }

    @Override
    public List<UnreplicatedVersion> lease(int limit, Duration lease, Duration wait, Set<String> busyEndpoints) {
        LeaseVersionsRequest request = LeaseVersionsRequest.newBuilder()
                .setLimit(limit)
                .addAllBusyEndpoints(busyEndpoints)
                .setLeaseSeconds((int) lease.toSeconds())
                .setWaitMillis((int) wait.toMillis())
                .build();
        return CatalogueCallExecutor.callOnce(stub, wait, queue -> queue.leaseVersions(request))
                .getVersionsList()
                .stream()
                .map(ReplicationProtoConverter::version)
                .toList();
    }

    @Override
    public void extend(Collection<UnreplicatedVersion> versions, Duration lease) {
        ExtendVersionLeasesRequest.Builder request =
                ExtendVersionLeasesRequest.newBuilder().setLeaseSeconds((int) lease.toSeconds());
        versions.forEach(version -> request.addVersions(ReplicationProtoConverter.message(version)));
        var _ = CatalogueCallExecutor.callWithRetries(() -> stub.extendVersionLeases(request.build()));
    }

    @Override
    public Optional<UnreplicatedVersion> complete(UnreplicatedVersion version, Duration lease) {
        ReportReplicationResponse response = report(ReportReplicationRequest.newBuilder()
                .setVersion(ReplicationProtoConverter.message(version))
                .setOutcome(ReplicationOutcome.REPLICATION_OUTCOME_DONE)
                .setLeaseSeconds((int) lease.toSeconds()));
        return response.hasNext()
                ? Optional.of(ReplicationProtoConverter.version(response.getNext()))
                : Optional.empty();
    }

    @Override
    public void fail(UnreplicatedVersion version, String error) {
        reportError(version, ReplicationOutcome.REPLICATION_OUTCOME_FAILED, error);
    }

    @Override
    public void pause(UnreplicatedVersion version, String error) {
        reportError(version, ReplicationOutcome.REPLICATION_OUTCOME_TARGET_UNAVAILABLE, error);
    }

    private void reportError(UnreplicatedVersion version, ReplicationOutcome outcome, String error) {
        var _ = report(ReportReplicationRequest.newBuilder()
                .setVersion(ReplicationProtoConverter.message(version))
                .setOutcome(outcome)
                .setError(error));
    }

    private ReportReplicationResponse report(ReportReplicationRequest.Builder request) {
        return CatalogueCallExecutor.callWithRetries(() -> stub.reportReplication(request.build()));
    }

    @Override
    public NamedReplicationTarget bucket(BucketId id, long replication) {
        GetReplicationTargetRequest request = GetReplicationTargetRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(id))
                .setReplicationId(replication)
                .build();
        ReplicationTarget response = CatalogueCallExecutor.callWithRetries(() -> stub.getReplicationTarget(request));
        return new NamedReplicationTarget(response.getSourceBucket(), ReplicationProtoConverter.target(response));
    }
}
