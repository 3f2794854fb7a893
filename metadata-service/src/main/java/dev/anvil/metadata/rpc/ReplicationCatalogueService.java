package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.admin.v1.DeleteReplicationRequest;
import dev.anvil.admin.v1.DeleteReplicationResponse;
import dev.anvil.admin.v1.DeleteReplicationTargetRequest;
import dev.anvil.admin.v1.ListReplicationTargetsRequest;
import dev.anvil.admin.v1.ListReplicationTargetsResponse;
import dev.anvil.admin.v1.ListReplicationsRequest;
import dev.anvil.admin.v1.ListReplicationsResponse;
import dev.anvil.admin.v1.PutReplicationRequest;
import dev.anvil.admin.v1.Replication;
import dev.anvil.admin.v1.TenantReplicationTarget;
import dev.anvil.catalogue.bucket.ReplicationTarget;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.catalogue.peer.ReplicationProtoConverter;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.LongPoll;
import dev.anvil.metadata.replication.BucketReplicationStore;
import dev.anvil.metadata.replication.ReplicationTargetStore;
import dev.anvil.metadata.replication.VersionReplicationQueue;
import dev.anvil.metadata.v1.ExtendVersionLeasesRequest;
import dev.anvil.metadata.v1.ExtendVersionLeasesResponse;
import dev.anvil.metadata.v1.GetReplicationRulesRequest;
import dev.anvil.metadata.v1.GetReplicationTargetRequest;
import dev.anvil.metadata.v1.LeaseVersionsRequest;
import dev.anvil.metadata.v1.LeaseVersionsResponse;
import dev.anvil.metadata.v1.PutReplicationRulesRequest;
import dev.anvil.metadata.v1.PutReplicationRulesResponse;
import dev.anvil.metadata.v1.ReplicationCatalogueGrpc.ReplicationCatalogueImplBase;
import dev.anvil.metadata.v1.ReplicationRules;
import dev.anvil.metadata.v1.ReportReplicationRequest;
import dev.anvil.metadata.v1.ReportReplicationResponse;
import dev.anvil.metadata.v1.UnreplicatedVersion;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnGlobalDatabase
final class ReplicationCatalogueService extends ReplicationCatalogueImplBase {
    private static final int MAX_PAGE = 200;

    private final BucketReplicationStore replications;
    private final ReplicationTargetStore targets;
    private final Optional<VersionReplicationQueue> versions;
    private final ShutdownSignal shutdown;
    private final AuditLog audit;

    ReplicationCatalogueService(
            BucketReplicationStore replications,
            ReplicationTargetStore targets,
            Optional<VersionReplicationQueue> versions,
            ShutdownSignal shutdown,
            AuditLog audit) {
        this.replications = replications;
        this.targets = targets;
        this.versions = versions;
        this.shutdown = shutdown;
        this.audit = audit;
    }

    @Override
    public void putReplication(PutReplicationRequest request, StreamObserver<Replication> observer) {
        respond(observer, () -> {
            BucketName bucket = read(request.getBucket(), BucketName::new);
            ReplicationTarget target = read(request.getTarget(), ReplicationProtoConverter::target);
            List<String> prefixes = request.getPrefixesList().stream()
                    .map(prefix -> PostgresTextValidator.of("the prefix", prefix))
                    .toList();
            return audit.attempt(
                    "replication.put",
                    bucket.value(),
                    "to " + target,
                    () -> replications.put(bucket, target, prefixes, request.getRestoresDeletedVersions()));
        });
    }

    @Override
    public void deleteReplication(
            DeleteReplicationRequest request, StreamObserver<DeleteReplicationResponse> observer) {
        respond(observer, () -> {
            BucketName bucket = read(request.getBucket(), BucketName::new);
            String target = PostgresTextValidator.of("the target", request.getTarget());
            return audit.attempt(
                    "replication.delete", bucket.value(), target.isEmpty() ? "deleted" : "to " + target, () -> {
                        replications.delete(bucket, target);
                        return DeleteReplicationResponse.getDefaultInstance();
                    });
        });
    }

    @Override
    public void listReplications(ListReplicationsRequest request, StreamObserver<ListReplicationsResponse> observer) {
        respond(observer, () -> {
            Page<Replication> page = replications.list(
                    PostgresTextValidator.of("the marker", request.getAfter()),
                    ClampedPageSize.of(request.getLimit(), MAX_PAGE));
            return ListReplicationsResponse.newBuilder()
                    .addAllReplications(page.items())
                    .setMore(page.more())
                    .build();
        });
    }

    @Override
    public void getReplicationTarget(
            GetReplicationTargetRequest request, StreamObserver<dev.anvil.admin.v1.ReplicationTarget> observer) {
        respond(
                observer,
                () -> replications.targetWithSecret(
                        read(request.getBucketId(), IdBytesConverter::bucket), request.getReplicationId()));
    }

    @Override
    public void putReplicationTarget(
            TenantReplicationTarget request, StreamObserver<TenantReplicationTarget> observer) {
        respond(observer, () -> {
            String tenant = PostgresTextValidator.of("the tenant", request.getTenant());
            BucketName name = read(request.getName(), BucketName::new);
            ReplicationTarget target = read(request.getTarget(), ReplicationProtoConverter::target);
            return audit.attempt("replication-target.put", tenant + "/" + name, target.toString(), () -> {
                targets.put(tenant, name, target);
                return request.toBuilder()
                        .setTarget(request.getTarget().toBuilder().clearSecretKey())
                        .build();
            });
        });
    }

    @Override
    public void deleteReplicationTarget(
            DeleteReplicationTargetRequest request, StreamObserver<DeleteReplicationResponse> observer) {
        respond(observer, () -> {
            String tenant = PostgresTextValidator.of("the tenant", request.getTenant());
            BucketName name = read(request.getName(), BucketName::new);
            return audit.attempt("replication-target.delete", tenant + "/" + name, "deleted", () -> {
                targets.delete(tenant, name);
                return DeleteReplicationResponse.getDefaultInstance();
            });
        });
    }

    @Override
    public void listReplicationTargets(
            ListReplicationTargetsRequest request, StreamObserver<ListReplicationTargetsResponse> observer) {
        respond(observer, () -> {
            Page<TenantReplicationTarget> page = targets.list(
                    PostgresTextValidator.of("the marker", request.getAfterTenant()),
                    PostgresTextValidator.of("the marker", request.getAfterName()));
            return ListReplicationTargetsResponse.newBuilder()
                    .addAllTargets(page.items())
                    .setMore(page.more())
                    .build();
        });
    }

    @Override
    public void putReplicationRules(
            PutReplicationRulesRequest request, StreamObserver<PutReplicationRulesResponse> observer) {
        respond(observer, () -> {
            BucketName bucket = read(request.getBucket(), BucketName::new);
            BucketId id = read(request.getBucketId(), IdBytesConverter::bucket);
            ReplicationRules rules = requireStorable(request.getRules());
            List<String> chosen = rules.getRulesList().stream()
                    .filter(ReplicationRules.Rule::getEnabled)
                    .map(ReplicationRules.Rule::getTarget)
                    .distinct()
                    .toList();
            return audit.attempt("replication.rules", bucket.value(), "targets " + chosen, () -> {
                replications.putRules(bucket, id, rules);
                return PutReplicationRulesResponse.getDefaultInstance();
            });
        });
    }

    @Override
    public void getReplicationRules(GetReplicationRulesRequest request, StreamObserver<ReplicationRules> observer) {
        respond(observer, () -> replications.rules(read(request.getBucketId(), IdBytesConverter::bucket)));
    }

    @Override
    public void leaseVersions(LeaseVersionsRequest request, StreamObserver<LeaseVersionsResponse> observer) {
        respond(observer, () -> {
            Context call = Context.current();
            Duration wait = RequestedDuration.ofMillis(request.getWaitMillis(), VersionReplicationQueue.MAX_WAIT);
            List<UnreplicatedVersion> leased = versions()
                    .lease(
                            ClampedPageSize.of(request.getLimit(), VersionReplicationQueue.MAX_LEASES),
                            lease(request.getLeaseSeconds()),
                            request.getBusyEndpointsList(),
                            new LongPoll(wait, () -> !call.isCancelled() && !shutdown.isShuttingDown()));
            return LeaseVersionsResponse.newBuilder().addAllVersions(leased).build();
        });
    }

    @Override
    public void extendVersionLeases(
            ExtendVersionLeasesRequest request, StreamObserver<ExtendVersionLeasesResponse> observer) {
        respond(observer, () -> {
            if (request.getVersionsCount() > VersionReplicationQueue.MAX_LEASES) {
                throw ServiceFailure.invalid(
                        "at most " + VersionReplicationQueue.MAX_LEASES + " versions are allowed per request");
            }
            versions().extend(request.getVersionsList(), lease(request.getLeaseSeconds()));
            return ExtendVersionLeasesResponse.getDefaultInstance();
        });
    }

    @Override
    public void reportReplication(
            ReportReplicationRequest request, StreamObserver<ReportReplicationResponse> observer) {
        respond(observer, () -> {
            UnreplicatedVersion version = request.getVersion();
            ReportReplicationResponse.Builder response = ReportReplicationResponse.newBuilder();
            switch (request.getOutcome()) {
                case REPLICATION_OUTCOME_DONE ->
                    versions()
                            .complete(version, lease(request.getLeaseSeconds()))
                            .ifPresent(response::setNext);
                case REPLICATION_OUTCOME_FAILED -> versions().fail(version, request.getError());
                case REPLICATION_OUTCOME_TARGET_UNAVAILABLE -> versions().pause(version, request.getError());
                case REPLICATION_OUTCOME_UNSPECIFIED, UNRECOGNIZED ->
                    throw ServiceFailure.invalid("a report needs an outcome");
            }
            return response.build();
        });
    }

    private VersionReplicationQueue versions() {
        return versions.orElseThrow(
                () -> ServiceFailure.invalid("this metadata service has no regional database: use another one"));
    }

    private static ReplicationRules requireStorable(ReplicationRules rules) {
        PostgresTextValidator.of("the role", rules.getRole());
        for (ReplicationRules.Rule rule : rules.getRulesList()) {
            PostgresTextValidator.of("the target", rule.getTarget());
            PostgresTextValidator.of("the prefix", rule.getPrefix());
            PostgresTextValidator.of("the rule", rule.getXml());
        }
        return rules;
    }

    private static Duration lease(int seconds) {
        return RequestedDuration.ofSeconds(seconds, VersionReplicationQueue.MAX_LEASE);
    }
}
