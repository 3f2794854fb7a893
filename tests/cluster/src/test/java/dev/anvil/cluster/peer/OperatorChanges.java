package dev.anvil.cluster.peer;

import com.google.protobuf.Message;
import dev.anvil.admin.v1.AuditEntry;
import dev.anvil.admin.v1.CallIamRequest;
import dev.anvil.admin.v1.CancelTaskRequest;
import dev.anvil.admin.v1.ConfigureBucketRequest;
import dev.anvil.admin.v1.CreateIdentityProviderRequest;
import dev.anvil.admin.v1.CreateRegionRequest;
import dev.anvil.admin.v1.CreateTenantBucketRequest;
import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.CreateUserRequest;
import dev.anvil.admin.v1.DeleteIdentityProviderRequest;
import dev.anvil.admin.v1.DeleteRegionRequest;
import dev.anvil.admin.v1.DeleteReplicationRequest;
import dev.anvil.admin.v1.DeleteReplicationTargetRequest;
import dev.anvil.admin.v1.DeleteSettingRequest;
import dev.anvil.admin.v1.DeleteTenantRequest;
import dev.anvil.admin.v1.DeleteUserRequest;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.admin.v1.IamBatchRequest;
import dev.anvil.admin.v1.ImportIdentityRequest;
import dev.anvil.admin.v1.ListAuditRequest;
import dev.anvil.admin.v1.LookUpBucketRequest;
import dev.anvil.admin.v1.Node;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.PauseRebalancingRequest;
import dev.anvil.admin.v1.Policy;
import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.admin.v1.PutReplicationRequest;
import dev.anvil.admin.v1.PutSettingRequest;
import dev.anvil.admin.v1.QuotaChange;
import dev.anvil.admin.v1.ReencryptSecretsRequest;
import dev.anvil.admin.v1.ReplicationTarget;
import dev.anvil.admin.v1.ResetSecretRequest;
import dev.anvil.admin.v1.ResumeSweepRequest;
import dev.anvil.admin.v1.RetryTaskRequest;
import dev.anvil.admin.v1.Role;
import dev.anvil.admin.v1.RotateSecretRequest;
import dev.anvil.admin.v1.SetBucketPublicAccessRequest;
import dev.anvil.admin.v1.SetMaintenanceRequest;
import dev.anvil.admin.v1.SetNodeStateRequest;
import dev.anvil.admin.v1.Setting;
import dev.anvil.admin.v1.TenantReplicationTarget;
import dev.anvil.admin.v1.UpdateBucketRequest;
import dev.anvil.admin.v1.UpdateRegionRequest;
import dev.anvil.admin.v1.UpdateTenantRequest;
import dev.anvil.admin.v1.UpdateUserRequest;
import dev.anvil.client.AdminClient;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.Listings;
import dev.anvil.model.crypto.LossConfirmation;
import dev.anvil.status.NodeInfo;
import java.lang.reflect.Method;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes every kind of change that operators can make, and reads the audit log entries for them. */
public final class OperatorChanges implements AutoCloseable {
    private static final List<String> LOOKING = List.of("List", "Find", "Get", "Count", "Test", "Verify");
    private static final String TENANT = "audited";
    private static final String REGION = "audited-1";
    private static final String BUCKET = "audited-bucket";

    /** Buckets with versioning, which the caller creates. The first one is replicated to the second. */
    public static final List<String> VERSIONED_BUCKETS = List.of("audited-originals", "audited-replicas");

    private final GatewayConnection gateway;
    private final LossConfirmation confirmations;
    private final ReplicationTarget ownStore;
    private final AdminClient admin;

    public OperatorChanges(URI api, String clientId, String clientSecret, String clusterSecret) {
        confirmations = LossConfirmation.withSecret(clusterSecret);
        gateway = new GatewayConnection(api.getHost(), api.getPort(), false, clientId, clientSecret);
        ownStore = ReplicationTarget.newBuilder()
                .setEndpoint(api.toString())
                .setBucket(VERSIONED_BUCKETS.getLast())
                .setRegion("us-east-1")
                .setAccessKey(clientId)
                .setSecretKey(clientSecret)
                .build();
        admin = gateway.administration();
    }

    /** Returns the methods of the contract whose names do not start with a reading verb. */
    public static Set<String> all() {
        return Stream.of(AdminClient.class.getDeclaredMethods())
                .flatMap(service -> Stream.of(service.getReturnType().getDeclaredMethods()))
                .filter(method -> Message.class.isAssignableFrom(method.getReturnType()))
                .map(Method::getName)
                .map(name -> Character.toUpperCase(name.charAt(0)) + name.substring(1))
                .filter(name -> LOOKING.stream().noneMatch(name::startsWith))
                // It needs a node in a network. JoinIT checks its entry.
                .filter(name -> !name.equals("InviteNode"))
                // It needs a subscribed bucket. NotificationsIT checks its entry.
                .filter(name -> !name.equals("ResendEvents"))
                // They need disks. DriveCommandsIT checks their entries.
                .filter(name -> !Set.of("AddDrive", "ReleaseDrive").contains(name))
                .collect(Collectors.toSet());
    }

    /**
     * Makes every change.
     *
     * @param task a waiting task
     * @return the actors of the audit log entries for each change; empty if there is no entry
     */
    public Map<String, List<String>> makeAll(long task) {
        Map<String, Runnable> changes = new LinkedHashMap<>();
        regionsAndTenants(changes);
        users(changes);
        buckets(changes);
        identityProviders(changes);
        changes.put(
                "PutReplication",
                () -> admin.replication()
                        .putReplication(PutReplicationRequest.newBuilder()
                                .setBucket(VERSIONED_BUCKETS.getFirst())
                                .setTarget(ownStore)
                                .build()));
        changes.put(
                "DeleteReplication",
                () -> admin.replication()
                        .deleteReplication(DeleteReplicationRequest.newBuilder()
                                .setBucket(VERSIONED_BUCKETS.getFirst())
                                .build()));
        changes.put(
                "PutReplicationTarget",
                () -> admin.replication()
                        .putReplicationTarget(TenantReplicationTarget.newBuilder()
                                .setTenant(TENANT)
                                .setName("site")
                                .setTarget(ownStore)
                                .build()));
        changes.put(
                "DeleteReplicationTarget",
                () -> admin.replication()
                        .deleteReplicationTarget(DeleteReplicationTargetRequest.newBuilder()
                                .setTenant(TENANT)
                                .setName("site")
                                .build()));
        changes.put(
                "RetryTask",
                () -> admin.tasks()
                        .retryTask(RetryTaskRequest.newBuilder().setTaskId(task).build()));
        changes.put(
                "CancelTask",
                () -> admin.tasks()
                        .cancelTask(
                                CancelTaskRequest.newBuilder().setTaskId(task).build()));
        changes.put(
                "PutSetting",
                () -> admin.settings()
                        .putSetting(PutSettingRequest.newBuilder()
                                .setSetting(Setting.newBuilder()
                                        .setName("webhook/audited")
                                        .putFields("url", "https://example.com"))
                                .build()));
        changes.put(
                "DeleteSetting",
                () -> admin.settings()
                        .deleteSetting(DeleteSettingRequest.newBuilder()
                                .setName("webhook/audited")
                                .build()));
        changes.put(
                "ResumeSweep",
                () -> admin.tasks()
                        .resumeSweep(ResumeSweepRequest.newBuilder()
                                .setLossConfirmation(confirmations.create(LossConfirmation.SWEEP, Instant.now()))
                                .build()));
        changes.put(
                "PauseRebalancing", () -> admin.tasks().pauseRebalancing(PauseRebalancingRequest.getDefaultInstance()));
        changes.put(
                "ReencryptSecrets",
                () -> admin.settings().reencryptSecrets(ReencryptSecretsRequest.getDefaultInstance()));
        changes.put("SetNodeState", this::tellANode);
        changes.put("SetMaintenance", this::endMaintenance);
        removals(changes);
        Map<String, List<String>> noted = new LinkedHashMap<>();
        changes.forEach((name, change) -> {
            long before = newest();
            change.run();
            noted.put(name, since(before));
        });
        return noted;
    }

    private void regionsAndTenants(Map<String, Runnable> changes) {
        changes.put(
                "CreateRegion",
                () -> admin.regions()
                        .createRegion(
                                CreateRegionRequest.newBuilder().setName(REGION).build()));
        changes.put(
                "UpdateRegion",
                () -> admin.regions()
                        .updateRegion(UpdateRegionRequest.newBuilder()
                                .setName(REGION)
                                .setEndpoint("http://127.0.0.1:1")
                                .build()));
        changes.put(
                "CreateTenant",
                () -> admin.tenants()
                        .createTenant(CreateTenantRequest.newBuilder()
                                .setName(TENANT)
                                .setEmail("ops@example.com")
                                .build()));
        changes.put(
                "UpdateTenant",
                () -> admin.tenants()
                        .updateTenant(UpdateTenantRequest.newBuilder()
                                .setName(TENANT)
                                .setDisplayName("Audited")
                                .build()));
    }

    private void users(Map<String, Runnable> changes) {
        changes.put(
                "CreateUser",
                () -> admin.users()
                        .createUser(CreateUserRequest.newBuilder()
                                .setTenant(TENANT)
                                .setName("app")
                                .build()));
        changes.put(
                "UpdateUser",
                () -> admin.users()
                        .updateUser(UpdateUserRequest.newBuilder()
                                .setTenant(TENANT)
                                .setName("app")
                                .setEnabled(false)
                                .build()));
        changes.put(
                "ResetSecret",
                () -> admin.users()
                        .resetSecret(ResetSecretRequest.newBuilder()
                                .setTenant(TENANT)
                                .setName("app")
                                .build()));
        changes.put(
                "RotateSecret",
                () -> admin.users()
                        .rotateSecret(RotateSecretRequest.newBuilder()
                                .setTenant(TENANT)
                                .setName("app")
                                .setOverlapSeconds(60)
                                .build()));
        PolicyRequest policy = PolicyRequest.newBuilder()
                .setTenant(TENANT)
                .setUser("app")
                .setPolicy(Policy.newBuilder().setAction("object:read").setResource("photos/*"))
                .build();
        changes.put("GrantPolicy", () -> admin.users().grantPolicy(policy));
        changes.put("RevokePolicy", () -> admin.users().revokePolicy(policy));
        changes.put(
                "CallIam",
                () -> admin.iam()
                        .callIam(CallIamRequest.newBuilder()
                                .setTenant(TENANT)
                                .setAction("CreateGroup")
                                .putParameters("GroupName", "audited")
                                .build()));
        changes.put(
                "CallIamBatch",
                () -> admin.iam()
                        .callIamBatch(IamBatchRequest.newBuilder()
                                .setTenant(TENANT)
                                .addActions(IamBatchRequest.Action.newBuilder()
                                        .setName("CreateGroup")
                                        .putParameters("GroupName", "batch"))
                                .build()));
        changes.put(
                "ImportIdentity",
                () -> admin.iam()
                        .importIdentity(ImportIdentityRequest.newBuilder()
                                .setTenant(TENANT)
                                .setAction("ImportAccessKey")
                                .putParameters("UserName", "app")
                                .putParameters("AccessKeyId", "audited-key")
                                .putParameters("SecretAccessKey", "audited-secret")
                                .putParameters("Status", "Active")
                                .build()));
    }

    private void buckets(Map<String, Runnable> changes) {
        changes.put(
                "CreateBucket",
                () -> admin.buckets()
                        .createBucket(CreateTenantBucketRequest.newBuilder()
                                .setName(BUCKET)
                                .setTenant(TENANT)
                                .build()));
        changes.put(
                "UpdateBucket",
                () -> admin.buckets()
                        .updateBucket(UpdateBucketRequest.newBuilder()
                                .setName(BUCKET)
                                .setQuota(QuotaChange.newBuilder().setObjects(5))
                                .build()));
        changes.put(
                "ConfigureBucket",
                () -> admin.buckets()
                        .configureBucket(ConfigureBucketRequest.newBuilder()
                                .setName(BUCKET)
                                .setTenant(TENANT)
                                .putSettings("versioning", "Enabled")
                                .build()));
        changes.put(
                "SetBucketPublicAccess",
                () -> admin.buckets()
                        .setBucketPublicAccess(SetBucketPublicAccessRequest.newBuilder()
                                .setName(BUCKET)
                                .setPublic(true)
                                .build()));
        changes.put(
                "DeleteBucketPolicy",
                () -> admin.buckets()
                        .deleteBucketPolicy(
                                LookUpBucketRequest.newBuilder().setName(BUCKET).build()));
        changes.put(
                "DeleteBucket",
                () -> admin.buckets()
                        .deleteBucket(
                                LookUpBucketRequest.newBuilder().setName(BUCKET).build()));
    }

    private void identityProviders(Map<String, Runnable> changes) {
        String issuer = "https://login.example.com";
        changes.put(
                "CreateIdentityProvider",
                () -> admin.iam()
                        .createIdentityProvider(CreateIdentityProviderRequest.newBuilder()
                                .setTenant(TENANT)
                                .setIssuer(issuer)
                                .addClientIds("anvil")
                                .build()));
        changes.put(
                "DeleteIdentityProvider",
                () -> admin.iam()
                        .deleteIdentityProvider(DeleteIdentityProviderRequest.newBuilder()
                                .setTenant(TENANT)
                                .setIssuer(issuer)
                                .build()));
    }

    private void removals(Map<String, Runnable> changes) {
        changes.put(
                "DeleteUser",
                () -> admin.users()
                        .deleteUser(DeleteUserRequest.newBuilder()
                                .setTenant(TENANT)
                                .setName("app")
                                .build()));
        changes.put(
                "DeleteTenant",
                () -> admin.tenants()
                        .deleteTenant(
                                DeleteTenantRequest.newBuilder().setName(TENANT).build()));
        changes.put(
                "DeleteRegion",
                () -> admin.regions()
                        .deleteRegion(
                                DeleteRegionRequest.newBuilder().setName(REGION).build()));
    }

    /** Uses a worker, because it has no drives that would be drained. */
    private void endMaintenance() {
        NodeInfo node = Listings.nodes(admin).stream()
                .filter(any -> !any.drives().isEmpty())
                .findFirst()
                .orElseThrow();
        var _ = admin.nodes()
                .setMaintenance(SetMaintenanceRequest.newBuilder()
                        .setNodeId(node.nodeId())
                        .build());
    }

    private void tellANode() {
        Node worker = admin.nodes().getClusterView(GetViewRequest.getDefaultInstance()).getNodesList().stream()
                .filter(node -> node.getRole() == Role.ROLE_GC_WORKER)
                .findFirst()
                .orElseThrow();
        for (NodeState state : List.of(NodeState.NODE_STATE_DRAINING, NodeState.NODE_STATE_UP)) {
            var _ = admin.nodes()
                    .setNodeState(SetNodeStateRequest.newBuilder()
                            .setNodeId(worker.getNodeId())
                            .setState(state)
                            .build());
        }
    }

    private long newest() {
        return entries(1).stream().mapToLong(AuditEntry::getAuditId).max().orElse(0);
    }

    private List<String> since(long before) {
        List<String> actors = new ArrayList<>();
        entries(10).stream()
                .filter(entry -> entry.getAuditId() > before)
                .map(AuditEntry::getActor)
                .forEach(actors::add);
        return actors;
    }

    private List<AuditEntry> entries(int limit) {
        return admin.audit()
                .listAudit(ListAuditRequest.newBuilder().setLimit(limit).build())
                .getEntriesList();
    }

    @Override
    public void close() {
        gateway.close();
    }
}
