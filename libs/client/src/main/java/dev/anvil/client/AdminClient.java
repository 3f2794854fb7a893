package dev.anvil.client;

import dev.anvil.admin.v1.AuditAdminGrpc;
import dev.anvil.admin.v1.BucketAdminGrpc;
import dev.anvil.admin.v1.HealthAdminGrpc;
import dev.anvil.admin.v1.IamAdminGrpc;
import dev.anvil.admin.v1.NodeAdminGrpc;
import dev.anvil.admin.v1.NotificationAdminGrpc;
import dev.anvil.admin.v1.RegionAdminGrpc;
import dev.anvil.admin.v1.ReplicationAdminGrpc;
import dev.anvil.admin.v1.SettingAdminGrpc;
import dev.anvil.admin.v1.TaskAdminGrpc;
import dev.anvil.admin.v1.TenantAdminGrpc;
import dev.anvil.admin.v1.TrafficAdminGrpc;
import dev.anvil.admin.v1.UserAdminGrpc;
import dev.anvil.admin.v1.VerificationAdminGrpc;
import io.grpc.CallCredentials;
import io.grpc.Channel;

/** The stubs of the administration API, which has one service for each subject. */
public final class AdminClient {
    private final Channel channel;
    private final CallCredentials credentials;

    AdminClient(Channel channel, CallCredentials credentials) {
        this.channel = channel;
        this.credentials = credentials;
    }

    public RegionAdminGrpc.RegionAdminBlockingStub regions() {
        return RegionAdminGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public TenantAdminGrpc.TenantAdminBlockingStub tenants() {
        return TenantAdminGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public UserAdminGrpc.UserAdminBlockingStub users() {
        return UserAdminGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public IamAdminGrpc.IamAdminBlockingStub iam() {
        return IamAdminGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public BucketAdminGrpc.BucketAdminBlockingStub buckets() {
        return BucketAdminGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public ReplicationAdminGrpc.ReplicationAdminBlockingStub replication() {
        return ReplicationAdminGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public SettingAdminGrpc.SettingAdminBlockingStub settings() {
        return SettingAdminGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public NotificationAdminGrpc.NotificationAdminBlockingStub notifications() {
        return NotificationAdminGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public TaskAdminGrpc.TaskAdminBlockingStub tasks() {
        return TaskAdminGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public HealthAdminGrpc.HealthAdminBlockingStub health() {
        return HealthAdminGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public NodeAdminGrpc.NodeAdminBlockingStub nodes() {
        return NodeAdminGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public VerificationAdminGrpc.VerificationAdminBlockingStub verification() {
        return VerificationAdminGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public AuditAdminGrpc.AuditAdminBlockingStub audit() {
        return AuditAdminGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }

    public TrafficAdminGrpc.TrafficAdminBlockingStub traffic() {
        return TrafficAdminGrpc.newBlockingStub(channel).withCallCredentials(credentials);
    }
}
