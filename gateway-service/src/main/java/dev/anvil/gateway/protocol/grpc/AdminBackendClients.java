package dev.anvil.gateway.protocol.grpc;

import dev.anvil.admin.v1.GetTenantRequest;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.api.v1.HistoryServiceGrpc;
import dev.anvil.membership.v1.MembershipServiceGrpc;
import dev.anvil.membership.v1.MembershipServiceGrpc.MembershipServiceBlockingStub;
import dev.anvil.metadata.v1.AuditLogGrpc;
import dev.anvil.metadata.v1.AuditLogGrpc.AuditLogBlockingStub;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.BlobCatalogueGrpc.BlobCatalogueBlockingStub;
import dev.anvil.metadata.v1.BucketCatalogueGrpc;
import dev.anvil.metadata.v1.BucketCatalogueGrpc.BucketCatalogueBlockingStub;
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
import dev.anvil.runtime.credential.AuditActorContext;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.setting.HostPort;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.stub.AbstractStub;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Clients of the services that execute administrative operations. */
final class AdminBackendClients implements AutoCloseable {
    private static final Duration BATCH_DEADLINE = Duration.ofMinutes(5);
    private static final Duration KEYS_DEADLINE = Duration.ofMinutes(5);
    private static final Duration REPLICATION_DEADLINE = Duration.ofMinutes(1);
    private static final Duration SHARD_COUNT_DEADLINE = Duration.ofMinutes(10);

    private final Channel metadata;
    private final Supplier<Optional<HostPort>> membershipAddress;
    private final Function<HostPort, ManagedChannel> openChannel;
    private @Nullable HostPort connectedAddress;
    private @Nullable ManagedChannel membershipChannel;

    AdminBackendClients(
            Channel metadata,
            Supplier<Optional<HostPort>> membershipAddress,
            Function<HostPort, ManagedChannel> openChannel) {
        this.metadata = metadata;
        this.membershipAddress = membershipAddress;
        this.openChannel = openChannel;
    }

    RegionCatalogueBlockingStub regions() {
        return withAuditActor(RegionCatalogueGrpc.newBlockingStub(metadata));
    }

    TenantCatalogueBlockingStub tenants() {
        return withAuditActor(TenantCatalogueGrpc.newBlockingStub(metadata));
    }

    Tenant tenant(String name) {
        return tenants().getTenant(GetTenantRequest.newBuilder().setName(name).build());
    }

    UserCatalogueBlockingStub users() {
        return withAuditActor(UserCatalogueGrpc.newBlockingStub(metadata));
    }

    /** A batch can have thousands of actions. */
    IdentityCatalogueGrpc.IdentityCatalogueBlockingStub identities() {
        return IdentityCatalogueGrpc.newBlockingStub(metadata)
                .withDeadlineAfter(BATCH_DEADLINE.toSeconds(), TimeUnit.SECONDS);
    }

    HistoryServiceGrpc.HistoryServiceBlockingStub history() {
        return withAuditActor(HistoryServiceGrpc.newBlockingStub(metadata));
    }

    TaskQueueBlockingStub tasks() {
        return withAuditActor(TaskQueueGrpc.newBlockingStub(metadata));
    }

    BucketCatalogueBlockingStub buckets() {
        return withAuditActor(BucketCatalogueGrpc.newBlockingStub(metadata));
    }

    /** Starting a replication waits for the running commits, and stopping one deletes its queue. */
    ReplicationCatalogueBlockingStub replications() {
        return withAuditActor(ReplicationCatalogueGrpc.newBlockingStub(metadata))
                .withDeadlineAfter(REPLICATION_DEADLINE.toSeconds(), TimeUnit.SECONDS);
    }

    SettingCatalogueBlockingStub settings() {
        return withAuditActor(SettingCatalogueGrpc.newBlockingStub(metadata));
    }

    SubscriptionCatalogueBlockingStub subscriptions() {
        return withAuditActor(SubscriptionCatalogueGrpc.newBlockingStub(metadata));
    }

    UsageCatalogueBlockingStub usage() {
        return UsageCatalogueGrpc.newBlockingStub(metadata);
    }

    RecentTrafficBlockingStub traffic() {
        return RecentTrafficGrpc.newBlockingStub(metadata);
    }

    BlobCatalogueBlockingStub blobs() {
        return withAuditActor(BlobCatalogueGrpc.newBlockingStub(metadata));
    }

    RebalancingCatalogueGrpc.RebalancingCatalogueBlockingStub rebalancing() {
        return withAuditActor(RebalancingCatalogueGrpc.newBlockingStub(metadata));
    }

    /** Counting shards scans the whole catalogue, so it has a longer deadline. */
    BlobCatalogueBlockingStub shardCounts() {
        return blobs().withDeadlineAfter(SHARD_COUNT_DEADLINE.toSeconds(), TimeUnit.SECONDS);
    }

    KeyRingBlockingStub keys() {
        // The call re-encrypts all secrets in many transactions, so it has a longer deadline.
        return withAuditActor(KeyRingGrpc.newBlockingStub(metadata))
                .withDeadlineAfter(KEYS_DEADLINE.toSeconds(), TimeUnit.SECONDS);
    }

    AuditLogBlockingStub audit() {
        return withAuditActor(AuditLogGrpc.newBlockingStub(metadata));
    }

    /** Adds the name of the caller for the audit log. */
    private static <S extends AbstractStub<S>> S withAuditActor(S stub) {
        return stub.withInterceptors(
                AuditActorContext.clientInterceptor(ApiCaller.current().description()));
    }

    /** Returns a client of the membership process that this gateway is registered with. */
    MembershipServiceBlockingStub membership() {
        HostPort address = membershipAddress
                .get()
                .orElseThrow(() -> new ServiceFailure(
                        ServiceFailure.Kind.UNAVAILABLE,
                        "NO_MEMBERSHIP",
                        "this gateway is not registered with a membership service"));
        return MembershipServiceGrpc.newBlockingStub(membershipChannel(address));
    }

    private synchronized Channel membershipChannel(HostPort address) {
        ManagedChannel channel = membershipChannel;
        if (channel == null || !address.equals(connectedAddress)) {
            close();
            channel = openChannel.apply(address);
            membershipChannel = channel;
            connectedAddress = address;
        }
        return channel;
    }

    @Override
    public synchronized void close() {
        if (membershipChannel != null) {
            membershipChannel.shutdown();
            membershipChannel = null;
        }
    }
}
