package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.GetTenantRequest;
import dev.anvil.admin.v1.LookUpBucketRequest;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.api.v1.HistoryServiceGrpc;
import dev.anvil.gateway.peer.RegisteredMembership;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.membership.v1.MembershipServiceGrpc.MembershipServiceBlockingStub;
import dev.anvil.metadata.v1.AuditLogGrpc;
import dev.anvil.metadata.v1.AuditLogGrpc.AuditLogBlockingStub;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.BlobCatalogueGrpc.BlobCatalogueBlockingStub;
import dev.anvil.metadata.v1.BucketCatalogueGrpc;
import dev.anvil.metadata.v1.BucketCatalogueGrpc.BucketCatalogueBlockingStub;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.IdentityCatalogueGrpc;
import dev.anvil.metadata.v1.KeyRingGrpc;
import dev.anvil.metadata.v1.KeyRingGrpc.KeyRingBlockingStub;
import dev.anvil.metadata.v1.RebalancingCatalogueGrpc;
import dev.anvil.metadata.v1.RecentTrafficGrpc;
import dev.anvil.metadata.v1.RecentTrafficGrpc.RecentTrafficBlockingStub;
import dev.anvil.metadata.v1.RegionCatalogueGrpc;
import dev.anvil.metadata.v1.RegionCatalogueGrpc.RegionCatalogueBlockingStub;
import dev.anvil.metadata.v1.ReplicationCatalogueGrpc;
import dev.anvil.metadata.v1.ReplicationCatalogueGrpc.ReplicationCatalogueBlockingStub;
import dev.anvil.metadata.v1.SettingCatalogueGrpc;
import dev.anvil.metadata.v1.SettingCatalogueGrpc.SettingCatalogueBlockingStub;
import dev.anvil.metadata.v1.SubscriptionCatalogueGrpc;
import dev.anvil.metadata.v1.SubscriptionCatalogueGrpc.SubscriptionCatalogueBlockingStub;
import dev.anvil.metadata.v1.TaskQueueGrpc;
import dev.anvil.metadata.v1.TaskQueueGrpc.TaskQueueBlockingStub;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.metadata.v1.TenantCatalogueGrpc.TenantCatalogueBlockingStub;
import dev.anvil.metadata.v1.UsageCatalogueGrpc;
import dev.anvil.metadata.v1.UsageCatalogueGrpc.UsageCatalogueBlockingStub;
import dev.anvil.metadata.v1.UserCatalogueGrpc;
import dev.anvil.metadata.v1.UserCatalogueGrpc.UserCatalogueBlockingStub;
import dev.anvil.runtime.channel.DeadlineClientInterceptor;
import dev.anvil.runtime.credential.AuditActorContext;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import org.springframework.stereotype.Component;

/**
 * Clients of the services that execute administrative operations. Every call to the catalogue names the current caller
 * for the audit log. Caller and deadline are determined for each call, so the stubs of the catalogue can be kept.
 */
@Component
final class AdminBackendClients {
    private static final Duration BATCH_DEADLINE = Duration.ofMinutes(5);
    private static final Duration KEYS_DEADLINE = Duration.ofMinutes(5);
    private static final Duration REPLICATION_DEADLINE = Duration.ofMinutes(1);
    private static final Duration SHARD_COUNT_DEADLINE = Duration.ofMinutes(10);

    private final Channel metadata;
    private final RegisteredMembership membership;

    AdminBackendClients(Channel metadata, RegisteredMembership membership) {
        this.metadata = ClientInterceptors.intercept(metadata, new AuditActorInterceptor());
        this.membership = membership;
    }

    RegionCatalogueBlockingStub regions() {
        return RegionCatalogueGrpc.newBlockingStub(metadata);
    }

    TenantCatalogueBlockingStub tenants() {
        return TenantCatalogueGrpc.newBlockingStub(metadata);
    }

    Tenant tenant(String name) {
        return tenants().getTenant(GetTenantRequest.newBuilder().setName(name).build());
    }

    UserCatalogueBlockingStub users() {
        return UserCatalogueGrpc.newBlockingStub(metadata);
    }

    /** A batch can have thousands of actions. */
    IdentityCatalogueGrpc.IdentityCatalogueBlockingStub identities() {
        return IdentityCatalogueGrpc.newBlockingStub(metadata)
                .withInterceptors(new DeadlineClientInterceptor(BATCH_DEADLINE));
    }

    HistoryServiceGrpc.HistoryServiceBlockingStub history() {
        return HistoryServiceGrpc.newBlockingStub(metadata);
    }

    TaskQueueBlockingStub tasks() {
        return TaskQueueGrpc.newBlockingStub(metadata);
    }

    BucketCatalogueBlockingStub buckets() {
        return BucketCatalogueGrpc.newBlockingStub(metadata);
    }

    Bucket bucket(String name) {
        return buckets()
                .lookUpBucket(LookUpBucketRequest.newBuilder().setName(name).build());
    }

    /** Starting a replication waits for the running commits, and stopping one deletes its queue. */
    ReplicationCatalogueBlockingStub replications() {
        return ReplicationCatalogueGrpc.newBlockingStub(metadata)
                .withInterceptors(new DeadlineClientInterceptor(REPLICATION_DEADLINE));
    }

    SettingCatalogueBlockingStub settings() {
        return SettingCatalogueGrpc.newBlockingStub(metadata);
    }

    SubscriptionCatalogueBlockingStub subscriptions() {
        return SubscriptionCatalogueGrpc.newBlockingStub(metadata);
    }

    UsageCatalogueBlockingStub usage() {
        return UsageCatalogueGrpc.newBlockingStub(metadata);
    }

    RecentTrafficBlockingStub traffic() {
        return RecentTrafficGrpc.newBlockingStub(metadata);
    }

    BlobCatalogueBlockingStub blobs() {
        return BlobCatalogueGrpc.newBlockingStub(metadata);
    }

    CensusCatalogueGrpc.CensusCatalogueBlockingStub census() {
        return CensusCatalogueGrpc.newBlockingStub(metadata);
    }

    RebalancingCatalogueGrpc.RebalancingCatalogueBlockingStub rebalancing() {
        return RebalancingCatalogueGrpc.newBlockingStub(metadata);
    }

    /** Counting shards reads the blobs that the census has not counted yet, so it has a longer deadline. */
    BlobCatalogueBlockingStub shardCounts() {
        return blobs().withInterceptors(new DeadlineClientInterceptor(SHARD_COUNT_DEADLINE));
    }

    KeyRingBlockingStub keys() {
        // The call re-encrypts all secrets in many transactions, so it has a longer deadline.
        return KeyRingGrpc.newBlockingStub(metadata).withInterceptors(new DeadlineClientInterceptor(KEYS_DEADLINE));
    }

    AuditLogBlockingStub audit() {
        return AuditLogGrpc.newBlockingStub(metadata);
    }

    /** This stub must not be kept, because the gateway can register with another process. */
    MembershipServiceBlockingStub membership() {
        return membership.client();
    }

    private static final class AuditActorInterceptor implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return AuditActorContext.clientInterceptor(ApiCaller.current().description())
                    .interceptCall(method, options, next);
        }
    }
}
