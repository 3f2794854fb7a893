package dev.anvil.client;

import dev.anvil.admin.v1.AddDriveRequest;
import dev.anvil.admin.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import dev.anvil.admin.v1.CallIamRequest;
import dev.anvil.admin.v1.CancelTaskRequest;
import dev.anvil.admin.v1.CountNodeShardsRequest;
import dev.anvil.admin.v1.CountTasksRequest;
import dev.anvil.admin.v1.CreateAppRequest;
import dev.anvil.admin.v1.CreateIdentityProviderRequest;
import dev.anvil.admin.v1.CreateRegionRequest;
import dev.anvil.admin.v1.CreateTenantBucketRequest;
import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.DeleteAppRequest;
import dev.anvil.admin.v1.DeleteIdentityProviderRequest;
import dev.anvil.admin.v1.DeleteRegionRequest;
import dev.anvil.admin.v1.DeleteReplicationRequest;
import dev.anvil.admin.v1.DeleteReplicationTargetRequest;
import dev.anvil.admin.v1.DeleteSettingRequest;
import dev.anvil.admin.v1.DeleteTenantRequest;
import dev.anvil.admin.v1.GetAppRequest;
import dev.anvil.admin.v1.GetBucketUsageRequest;
import dev.anvil.admin.v1.GetCallerRequest;
import dev.anvil.admin.v1.GetDrainPreviewRequest;
import dev.anvil.admin.v1.GetRebalancingRequest;
import dev.anvil.admin.v1.GetRedundancyRequest;
import dev.anvil.admin.v1.GetSweepStateRequest;
import dev.anvil.admin.v1.GetTaskRequest;
import dev.anvil.admin.v1.GetTenantRequest;
import dev.anvil.admin.v1.GetTenantUsageRequest;
import dev.anvil.admin.v1.GetTrafficRequest;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.admin.v1.ImportIdentityRequest;
import dev.anvil.admin.v1.InviteNodeRequest;
import dev.anvil.admin.v1.InviteNodeResponse;
import dev.anvil.admin.v1.ListAdministratorsRequest;
import dev.anvil.admin.v1.ListAllBucketsRequest;
import dev.anvil.admin.v1.ListAppsRequest;
import dev.anvil.admin.v1.ListAppsResponse;
import dev.anvil.admin.v1.ListAuditRequest;
import dev.anvil.admin.v1.ListBucketsResponse;
import dev.anvil.admin.v1.ListFindingsRequest;
import dev.anvil.admin.v1.ListIdentityProvidersRequest;
import dev.anvil.admin.v1.ListKeysRequest;
import dev.anvil.admin.v1.ListRegionsRequest;
import dev.anvil.admin.v1.ListReplicationTargetsRequest;
import dev.anvil.admin.v1.ListReplicationTargetsResponse;
import dev.anvil.admin.v1.ListReplicationsRequest;
import dev.anvil.admin.v1.ListReplicationsResponse;
import dev.anvil.admin.v1.ListSettingsRequest;
import dev.anvil.admin.v1.ListTasksRequest;
import dev.anvil.admin.v1.ListTasksResponse;
import dev.anvil.admin.v1.ListTenantRequestsRequest;
import dev.anvil.admin.v1.ListTenantsRequest;
import dev.anvil.admin.v1.ListTenantsResponse;
import dev.anvil.admin.v1.LookUpBucketRequest;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.PauseRebalancingRequest;
import dev.anvil.admin.v1.Policy;
import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.admin.v1.PutReplicationRequest;
import dev.anvil.admin.v1.PutSettingRequest;
import dev.anvil.admin.v1.ReleaseDriveRequest;
import dev.anvil.admin.v1.ReplicationTarget;
import dev.anvil.admin.v1.ResetSecretRequest;
import dev.anvil.admin.v1.ResumeSweepRequest;
import dev.anvil.admin.v1.RetryTaskRequest;
import dev.anvil.admin.v1.RotateKeysRequest;
import dev.anvil.admin.v1.RotateKeysResponse;
import dev.anvil.admin.v1.RotateSecretRequest;
import dev.anvil.admin.v1.SetBucketPublicAccessRequest;
import dev.anvil.admin.v1.SetNodeStateRequest;
import dev.anvil.admin.v1.TaskState;
import dev.anvil.admin.v1.TaskType;
import dev.anvil.admin.v1.TenantReplicationTarget;
import dev.anvil.admin.v1.TestAlertsRequest;
import dev.anvil.admin.v1.TestPolicyResponse;
import dev.anvil.admin.v1.UpdateAppRequest;
import dev.anvil.admin.v1.UpdateBucketRequest;
import dev.anvil.admin.v1.UpdateRegionRequest;
import dev.anvil.admin.v1.UpdateTenantRequest;
import dev.anvil.model.AppPolicy;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.status.RedundancyProtoConverter;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Calls for administrators. */
public final class AdminServiceClient {
    private static final long DEADLINE_SECONDS = 30;
    private static final long KEYS_DEADLINE_SECONDS = 300;
    private static final long REPLICATION_DEADLINE_SECONDS = 90;
    /** Counting the shards of a node scans the whole catalogue. */
    private static final long SHARD_COUNT_DEADLINE_SECONDS = 600;

    private static final int PAGE_SIZE = 1_000;

    private final AdminServiceBlockingStub stub;

    AdminServiceClient(AdminServiceBlockingStub stub) {
        this.stub = stub;
    }

    public RegionInfo createRegion(String name, String endpoint) {
        return RegionInfo.of(withDeadline()
                .createRegion(CreateRegionRequest.newBuilder()
                        .setName(name)
                        .setEndpoint(endpoint)
                        .build()));
    }

    public List<RegionInfo> regions() {
        return withDeadline().listRegions(ListRegionsRequest.getDefaultInstance()).getRegionsList().stream()
                .map(RegionInfo::of)
                .toList();
    }

    /**
     * @param to the S3 endpoint of the other store, followed by the name of the bucket if it differs
     * @param restoreDeleted whether versions that were deleted for good in the other store return
     */
    public ReplicationInfo putReplication(
            String bucket, URI to, String region, String accessKey, String secretKey, boolean restoreDeleted) {
        return putReplication(bucket, to, region, accessKey, secretKey, restoreDeleted, List.of());
    }

    /** Adds a replication of the keys with these prefixes, or of all keys. Replaces one to the same target. */
    public ReplicationInfo putReplication(
            String bucket,
            URI to,
            String region,
            String accessKey,
            String secretKey,
            boolean restoreDeleted,
            List<String> prefixes) {
        ReplicationTarget target = replicationTarget(bucket, to, region, accessKey, secretKey);
        return ReplicationInfo.of(stub.withDeadlineAfter(REPLICATION_DEADLINE_SECONDS, TimeUnit.SECONDS)
                .putReplication(PutReplicationRequest.newBuilder()
                        .setBucket(bucket)
                        .setTarget(target)
                        .addAllPrefixes(prefixes)
                        .setRestoresDeletedVersions(restoreDeleted)
                        .build()));
    }

    public List<ReplicationInfo> replications() {
        List<ReplicationInfo> replications = new ArrayList<>();
        ListReplicationsResponse page;
        do {
            page = withDeadline()
                    .listReplications(ListReplicationsRequest.newBuilder()
                            .setAfter(
                                    replications.isEmpty()
                                            ? ""
                                            : replications.getLast().bucket())
                            .setLimit(PAGE_SIZE)
                            .build());
            page.getReplicationsList().stream().map(ReplicationInfo::of).forEach(replications::add);
        } while (page.getMore() && page.getReplicationsCount() > 0);
        return replications;
    }

    /** @param target see {@link ReplicationInfo#selector}; may be empty if the bucket has one replication */
    public void deleteReplication(String bucket, String target) {
        var _ = stub.withDeadlineAfter(REPLICATION_DEADLINE_SECONDS, TimeUnit.SECONDS)
                .deleteReplication(DeleteReplicationRequest.newBuilder()
                        .setBucket(bucket)
                        .setTarget(target)
                        .build());
    }

    /**
     * Offers a bucket of another store to a tenant, for PutBucketReplication.
     *
     * @param to the S3 endpoint of the other store, followed by the bucket if it differs from the name
     * @param objectLock whether the bucket needs object lock, and is created with it
     */
    public ReplicationTargetInfo putReplicationTarget(
            String tenant, String name, URI to, String region, String accessKey, String secretKey, boolean objectLock) {
        return ReplicationTargetInfo.of(stub.withDeadlineAfter(REPLICATION_DEADLINE_SECONDS, TimeUnit.SECONDS)
                .putReplicationTarget(TenantReplicationTarget.newBuilder()
                        .setTenant(tenant)
                        .setName(name)
                        .setTarget(replicationTarget(name, to, region, accessKey, secretKey))
                        .setObjectLock(objectLock)
                        .build()));
    }

    public List<ReplicationTargetInfo> replicationTargets() {
        List<ReplicationTargetInfo> targets = new ArrayList<>();
        var request = ListReplicationTargetsRequest.newBuilder();
        ListReplicationTargetsResponse page;
        do {
            page = withDeadline().listReplicationTargets(request.build());
            for (TenantReplicationTarget target : page.getTargetsList()) {
                targets.add(ReplicationTargetInfo.of(target));
                request.setAfterTenant(target.getTenant()).setAfterName(target.getName());
            }
        } while (page.getMore() && page.getTargetsCount() > 0);
        return targets;
    }

    public void deleteReplicationTarget(String tenant, String name) {
        var _ = withDeadline()
                .deleteReplicationTarget(DeleteReplicationTargetRequest.newBuilder()
                        .setTenant(tenant)
                        .setName(name)
                        .build());
    }

    private static ReplicationTarget replicationTarget(
            String defaultBucket, URI to, String region, String accessKey, String secretKey) {
        String path = to.getPath() == null ? "" : to.getPath().replaceAll("^/|/$", "");
        return ReplicationTarget.newBuilder()
                .setEndpoint(to.resolve("/").toString())
                .setBucket(path.isEmpty() ? defaultBucket : path)
                .setRegion(region)
                .setAccessKey(accessKey)
                .setSecretKey(secretKey)
                .build();
    }

    /** @param accountId the id in ARNs; an empty one for ARNs without it; null for a random one */
    public TenantInfo createTenant(String name, String displayName, String email, @Nullable String accountId) {
        CreateTenantRequest.Builder request = CreateTenantRequest.newBuilder()
                .setName(name)
                .setDisplayName(displayName)
                .setEmail(email);
        if (accountId != null) {
            request.setAccountId(accountId);
        }
        return TenantInfo.of(withDeadline().createTenant(request.build()));
    }

    public List<TenantInfo> tenants() {
        List<TenantInfo> tenants = new ArrayList<>();
        ListTenantsResponse page;
        do {
            String after = tenants.isEmpty() ? "" : tenants.getLast().name();
            page = withDeadline()
                    .listTenants(ListTenantsRequest.newBuilder()
                            .setAfter(after)
                            .setLimit(PAGE_SIZE)
                            .build());
            page.getTenantsList().stream().map(TenantInfo::of).forEach(tenants::add);
        } while (page.getMore() && page.getTenantsCount() > 0);
        return tenants;
    }

    /** Returns the names of the first tenants. */
    public List<String> tenantNames(int limit) {
        return withDeadline()
                .listTenants(ListTenantsRequest.newBuilder().setLimit(limit).build())
                .getTenantsList()
                .stream()
                .map(tenant -> tenant.getName())
                .toList();
    }

    public void deleteTenant(String name) {
        var _ = withDeadline()
                .deleteTenant(DeleteTenantRequest.newBuilder().setName(name).build());
    }

    /** Creates an app with a new client id and secret. */
    public AppCredentials createApp(
            String tenant,
            String name,
            AppAdminRole role,
            List<AppPolicy> policies,
            Optional<Instant> expires,
            boolean root) {
        return createApp(tenant, name, role, policies, expires, root, "", "");
    }

    /** @param clientId an id that clients already use. If it or the secret is empty, the server creates a new one */
    public AppCredentials createApp(
            String tenant,
            String name,
            AppAdminRole role,
            List<AppPolicy> policies,
            Optional<Instant> expires,
            boolean root,
            String clientId,
            String clientSecret) {
        return AppCredentials.of(withDeadline()
                .createApp(CreateAppRequest.newBuilder()
                        .setTenant(tenant)
                        .setName(name)
                        .setAdminRole(role.toProto())
                        .addAllPolicies(policies.stream()
                                .map(AdminServiceClient::message)
                                .toList())
                        .setExpiresMillis(expires.map(Instant::toEpochMilli).orElse(0L))
                        .setRoot(root)
                        .setClientId(clientId)
                        .setClientSecret(clientSecret)
                        .build()));
    }

    public AppCredentials resetSecret(String tenant, String name) {
        return AppCredentials.of(withDeadline()
                .resetSecret(ResetSecretRequest.newBuilder()
                        .setTenant(tenant)
                        .setName(name)
                        .build()));
    }

    public RegionInfo updateRegion(String name, String endpoint) {
        return RegionInfo.of(withDeadline()
                .updateRegion(UpdateRegionRequest.newBuilder()
                        .setName(name)
                        .setEndpoint(endpoint)
                        .build()));
    }

    public void deleteRegion(String name) {
        var _ = withDeadline()
                .deleteRegion(DeleteRegionRequest.newBuilder().setName(name).build());
    }

    public TenantInfo tenant(String name) {
        return TenantInfo.of(withDeadline()
                .getTenant(GetTenantRequest.newBuilder().setName(name).build()));
    }

    /** Null leaves a property unchanged. */
    public TenantInfo updateTenant(
            String name,
            @Nullable String displayName,
            @Nullable String email,
            QuotaUpdate quota,
            RetentionLimitsUpdate limits) {
        UpdateTenantRequest.Builder request =
                UpdateTenantRequest.newBuilder().setName(name).setQuota(quota.toProto());
        if (displayName != null) {
            request.setDisplayName(displayName);
        }
        if (email != null) {
            request.setEmail(email);
        }
        if (!limits.equals(RetentionLimitsUpdate.NONE)) {
            request.setRetentionLimits(limits.toProto());
        }
        return TenantInfo.of(withDeadline().updateTenant(request.build()));
    }

    public UsageInfo tenantUsage(String name) {
        return UsageInfo.of(withDeadline()
                .getTenantUsage(GetTenantUsageRequest.newBuilder().setName(name).build()));
    }

    public AppInfo app(String tenant, String name) {
        return AppInfo.of(withDeadline()
                .getApp(GetAppRequest.newBuilder()
                        .setTenant(tenant)
                        .setName(name)
                        .build()));
    }

    /** Null leaves a property unchanged; an empty expiry removes it. */
    public AppInfo updateApp(
            String tenant,
            String name,
            @Nullable Boolean enabled,
            @Nullable AppAdminRole role,
            @Nullable Optional<Instant> expires) {
        UpdateAppRequest.Builder request =
                UpdateAppRequest.newBuilder().setTenant(tenant).setName(name);
        if (enabled != null) {
            request.setEnabled(enabled);
        }
        if (role != null) {
            request.setAdminRole(role.toProto());
        }
        if (expires != null) {
            request.setExpiresMillis(expires.map(Instant::toEpochMilli).orElse(0L));
        }
        return AppInfo.of(withDeadline().updateApp(request.build()));
    }

    public AppCredentials rotateSecret(String tenant, String name, Duration overlap) {
        return AppCredentials.of(withDeadline()
                .rotateSecret(RotateSecretRequest.newBuilder()
                        .setTenant(tenant)
                        .setName(name)
                        .setOverlapSeconds((int) overlap.toSeconds())
                        .build()));
    }

    /** Returns the apps with an admin role. */
    public List<AppInfo> administrators() {
        return withDeadline().listAdministrators(ListAdministratorsRequest.getDefaultInstance()).getAppsList().stream()
                .map(AppInfo::of)
                .toList();
    }

    /** Returns the providers of a tenant, or those with which people sign in if the name is empty. */
    public List<IdentityProviderInfo> identityProviders(String tenant) {
        return withDeadline()
                .listIdentityProviders(ListIdentityProvidersRequest.newBuilder()
                        .setTenant(tenant)
                        .build())
                .getProvidersList()
                .stream()
                .map(IdentityProviderInfo::of)
                .toList();
    }

    public List<Setting> settings() {
        return withDeadline().listSettings(ListSettingsRequest.getDefaultInstance()).getSettingsList().stream()
                .map(Setting::of)
                .toList();
    }

    /** Creates a setting, or replaces all of its fields. */
    public Setting putSetting(String name, Map<String, String> fields) {
        PutSettingRequest.Builder request = PutSettingRequest.newBuilder();
        request.getSettingBuilder().setName(name).putAllFields(fields);
        return Setting.of(withDeadline().putSetting(request.build()));
    }

    public void deleteSetting(String name) {
        var _ = withDeadline()
                .deleteSetting(DeleteSettingRequest.newBuilder().setName(name).build());
    }

    /** Returns the ARN of the new provider. */
    public String createIdentityProvider(String tenant, String issuer, List<String> clientIds) {
        return withDeadline()
                .createIdentityProvider(CreateIdentityProviderRequest.newBuilder()
                        .setTenant(tenant)
                        .setIssuer(issuer)
                        .addAllClientIds(clientIds)
                        .build())
                .getArn();
    }

    public void deleteIdentityProvider(String tenant, String issuer) {
        var _ = withDeadline()
                .deleteIdentityProvider(DeleteIdentityProviderRequest.newBuilder()
                        .setTenant(tenant)
                        .setIssuer(issuer)
                        .build());
    }

    /** @param action one of the actions of IAM that {@code ImportIdentity} allows */
    public void importIdentity(String tenant, String action, Map<String, String> parameters) {
        var _ = withDeadline()
                .importIdentity(ImportIdentityRequest.newBuilder()
                        .setTenant(tenant)
                        .setAction(action)
                        .putAllParameters(parameters)
                        .build());
    }

    public ManifestClient manifests() {
        return new ManifestClient(stub);
    }

    /** Returns the admin role of the caller. */
    public AppAdminRole role() {
        return AppAdminRole.of(
                withDeadline().getCaller(GetCallerRequest.getDefaultInstance()).getAdminRole());
    }

    public boolean canInviteNodes() {
        return withDeadline().getCaller(GetCallerRequest.getDefaultInstance()).getCanInviteNodes();
    }

    public NodeInvitation inviteNode() {
        InviteNodeResponse response = withDeadline().inviteNode(InviteNodeRequest.getDefaultInstance());
        return new NodeInvitation(response.getCommand(), Duration.ofSeconds(response.getValidSeconds()));
    }

    /**
     * Returns the id of the drive.
     *
     * @param confirmation the proof of the cluster secret, which is needed unless a local disk is mounted at the path
     */
    public String addDrive(String nodeId, String path, String confirmation) {
        return withDeadline()
                .addDrive(AddDriveRequest.newBuilder()
                        .setNodeId(nodeId)
                        .setPath(path)
                        .setConfirmation(confirmation)
                        .build())
                .getDriveId();
    }

    /** Closes a drive, so that its disk can be unmounted. */
    public void releaseDrive(String driveId) {
        var _ = withDeadline()
                .releaseDrive(
                        ReleaseDriveRequest.newBuilder().setDriveId(driveId).build());
    }

    /** Returns the name of the tenant that the caller belongs to. */
    public String ownTenant() {
        return withDeadline().getCaller(GetCallerRequest.getDefaultInstance()).getTenant();
    }

    /** Executes an action of IAM with all permissions in the account of a tenant, and returns its result. */
    public XmlResponseElement callIam(String tenant, String action, Map<String, String> parameters) {
        try {
            return XmlResponseElement.parse(withDeadline()
                    .callIam(CallIamRequest.newBuilder()
                            .setTenant(tenant)
                            .setAction(action)
                            .putAllParameters(parameters)
                            .build())
                    .getResult());
        } catch (IOException e) {
            throw new UncheckedIOException("the result of " + action + " is not valid XML", e);
        }
    }

    /** Returns the newest 100 requests of a tenant that match, or of all tenants if the name is empty. */
    public List<RequestInfo> requests(String tenant, RequestFilter filter) {
        return RequestInfo.of(withDeadline()
                .listRequests(ListTenantRequestsRequest.newBuilder()
                        .setTenant(tenant)
                        .setFilter(filter.message())
                        .build()));
    }

    public PolicyTestResult testPolicy(String tenant, String app, AppPolicy policy) {
        TestPolicyResponse response = withDeadline().testPolicy(request(tenant, app, policy));
        return new PolicyTestResult(response.getAllowed(), response.getReason());
    }

    public BucketDetail createBucket(String name, String tenant, String region) {
        return BucketDetail.of(withDeadline()
                .createBucket(CreateTenantBucketRequest.newBuilder()
                        .setName(name)
                        .setTenant(tenant)
                        .setRegion(region)
                        .build()));
    }

    /** Returns the buckets of a tenant, or of all tenants if the name is empty. */
    public List<BucketDetail> buckets(String tenant, String prefix) {
        List<BucketDetail> buckets = new ArrayList<>();
        ListBucketsResponse page;
        do {
            page = withDeadline()
                    .listBuckets(ListAllBucketsRequest.newBuilder()
                            .setTenant(tenant)
                            .setPrefix(prefix)
                            .setAfter(buckets.isEmpty() ? "" : buckets.getLast().name())
                            .build());
            page.getBucketsList().stream().map(BucketDetail::of).forEach(buckets::add);
        } while (page.getMore() && page.getBucketsCount() > 0);
        return buckets;
    }

    /** Returns the names of the first buckets of a tenant. */
    public List<String> bucketNames(String tenant, int limit) {
        return withDeadline()
                .listBuckets(ListAllBucketsRequest.newBuilder()
                        .setTenant(tenant)
                        .setLimit(limit)
                        .build())
                .getBucketsList()
                .stream()
                .map(bucket -> bucket.getName())
                .toList();
    }

    public BucketDetail bucket(String name) {
        return BucketDetail.of(withDeadline()
                .getBucket(LookUpBucketRequest.newBuilder().setName(name).build()));
    }

    public BucketDetail updateBucket(String name, QuotaUpdate quota) {
        return BucketDetail.of(withDeadline()
                .updateBucket(UpdateBucketRequest.newBuilder()
                        .setName(name)
                        .setQuota(quota.toProto())
                        .build()));
    }

    public void setPublicAccess(String name, boolean isPublic) {
        var _ = withDeadline()
                .setBucketPublicAccess(SetBucketPublicAccessRequest.newBuilder()
                        .setName(name)
                        .setPublic(isPublic)
                        .build());
    }

    public void deleteBucketPolicy(String name) {
        var _ = withDeadline()
                .deleteBucketPolicy(
                        LookUpBucketRequest.newBuilder().setName(name).build());
    }

    public void deleteBucket(String name) {
        var _ = withDeadline()
                .deleteBucket(LookUpBucketRequest.newBuilder().setName(name).build());
    }

    public UsageInfo bucketUsage(String name) {
        return UsageInfo.of(withDeadline()
                .getBucketUsage(
                        GetBucketUsageRequest.newBuilder().setBucket(name).build()));
    }

    public TaskInfo task(long taskId) {
        return TaskInfo.of(withDeadline()
                .getTask(GetTaskRequest.newBuilder().setTaskId(taskId).build()));
    }

    public TaskInfo cancelTask(long taskId) {
        return TaskInfo.of(withDeadline()
                .cancelTask(CancelTaskRequest.newBuilder().setTaskId(taskId).build()));
    }

    public List<SecretsPerEncryptionKey> keys() {
        return withDeadline().listKeys(ListKeysRequest.getDefaultInstance()).getKeysList().stream()
                .map(SecretsPerEncryptionKey::of)
                .toList();
    }

    public EncryptionKeyRotationResult rotateKeys() {
        RotateKeysResponse response = stub.withDeadlineAfter(KEYS_DEADLINE_SECONDS, TimeUnit.SECONDS)
                .rotateKeys(RotateKeysRequest.getDefaultInstance());
        return new EncryptionKeyRotationResult(response.getKeyId(), response.getChanged());
    }

    public Rebalancing rebalancing() {
        return Rebalancing.of(withDeadline().getRebalancing(GetRebalancingRequest.getDefaultInstance()));
    }

    /** Returns which failures the store survives now. */
    public RedundancyReport redundancy() {
        try {
            return RedundancyProtoConverter.report(
                    withDeadline().getRedundancy(GetRedundancyRequest.getDefaultInstance()));
        } catch (StatusRuntimeException e) {
            return switch (e.getStatus().getCode()) {
                case UNIMPLEMENTED -> RedundancyReport.unknown(null, "The gateway is of an earlier release.");
                case UNAVAILABLE, DEADLINE_EXCEEDED -> RedundancyReport.unknown(null, "The store does not answer.");
                default -> throw e;
            };
        }
    }

    /** Returns all problems and notices of the region, the most urgent first. */
    public List<Finding> findings() {
        try {
            return withDeadline().listFindings(ListFindingsRequest.getDefaultInstance()).getFindingsList().stream()
                    .map(RedundancyProtoConverter::finding)
                    .toList();
        } catch (StatusRuntimeException e) {
            return switch (e.getStatus().getCode()) {
                case UNIMPLEMENTED -> redundancy().findings();
                case UNAVAILABLE, DEADLINE_EXCEEDED ->
                    RedundancyReport.unknown(null, "The store does not answer.").findings();
                default -> throw e;
            };
        }
    }

    /**
     * Sends a test message, and returns the names of its receivers.
     *
     * @param name empty for all receivers
     * @param fields those of a receiver that is not stored yet; otherwise empty
     */
    public List<String> testAlerts(String name, Map<String, String> fields) {
        return List.copyOf(withDeadline()
                .testAlerts(TestAlertsRequest.newBuilder()
                        .setName(name)
                        .putAllFields(fields)
                        .build())
                .getReceiversList());
    }

    /** Pauses the rebalancing, or resumes it. */
    public Rebalancing pauseRebalancing(boolean paused) {
        return Rebalancing.of(withDeadline()
                .pauseRebalancing(
                        PauseRebalancingRequest.newBuilder().setPaused(paused).build()));
    }

    public SweepState sweepState() {
        return SweepState.of(withDeadline().getSweepState(GetSweepStateRequest.getDefaultInstance()));
    }

    /** @param lossConfirmation the proof of the cluster secret; may be empty unless locked data exists */
    public SweepState resumeSweep(String lossConfirmation) {
        return SweepState.of(withDeadline()
                .resumeSweep(ResumeSweepRequest.newBuilder()
                        .setLossConfirmation(lossConfirmation)
                        .build()));
    }

    /** Returns the newest entries. Further pages are requested while the stream is read. */
    public Stream<AuditEntryInfo> audit(int limit) {
        ListAuditRequest.Builder request = ListAuditRequest.newBuilder().setLimit(Math.min(PAGE_SIZE, limit));
        return LazyPages.of(
                        withDeadline().listAudit(request.build()),
                        page -> page.getMore() && page.getEntriesCount() > 0,
                        page -> withDeadline()
                                .listAudit(request.setBefore(AuditEntryInfo.of(
                                                        page.getEntriesList().getLast())
                                                .id())
                                        .build()))
                .flatMap(page -> page.getEntriesList().stream())
                .limit(limit)
                .map(AuditEntryInfo::of);
    }

    public List<AppInfo> apps(String tenant) {
        List<AppInfo> apps = new ArrayList<>();
        ListAppsResponse page;
        do {
            String after = apps.isEmpty() ? "" : apps.getLast().name();
            page = withDeadline()
                    .listApps(ListAppsRequest.newBuilder()
                            .setTenant(tenant)
                            .setAfter(after)
                            .setLimit(PAGE_SIZE)
                            .build());
            page.getAppsList().stream().map(AppInfo::of).forEach(apps::add);
        } while (page.getMore() && page.getAppsCount() > 0);
        return apps;
    }

    public void deleteApp(String tenant, String name) {
        var _ = withDeadline()
                .deleteApp(DeleteAppRequest.newBuilder()
                        .setTenant(tenant)
                        .setName(name)
                        .build());
    }

    public AppInfo grant(String tenant, String app, AppPolicy policy) {
        return AppInfo.of(withDeadline().grantPolicy(request(tenant, app, policy)));
    }

    public AppInfo revoke(String tenant, String app, AppPolicy policy) {
        return AppInfo.of(withDeadline().revokePolicy(request(tenant, app, policy)));
    }

    private static Policy message(AppPolicy policy) {
        return Policy.newBuilder()
                .setAction(policy.action())
                .setResource(policy.resource())
                .build();
    }

    private static PolicyRequest request(String tenant, String app, AppPolicy policy) {
        return PolicyRequest.newBuilder()
                .setTenant(tenant)
                .setApp(app)
                .setPolicy(message(policy))
                .build();
    }

    /** Returns the oldest tasks; state and type are optional filters. */
    public List<TaskInfo> tasks(Optional<String> state, Optional<String> type, int limit) {
        List<TaskInfo> tasks = new ArrayList<>();
        ListTasksResponse page;
        do {
            ListTasksRequest.Builder request = ListTasksRequest.newBuilder()
                    .setAfter(tasks.isEmpty() ? 0 : tasks.getLast().taskId())
                    .setLimit(Math.min(PAGE_SIZE, limit - tasks.size()));
            state.map(name -> TaskState.valueOf(ProtoEnumNames.constant(name, "TASK_STATE_")))
                    .ifPresent(request::setState);
            type.map(name -> TaskType.valueOf(ProtoEnumNames.constant(name, "TASK_TYPE_")))
                    .ifPresent(request::setType);
            page = withDeadline().listTasks(request.build());
            page.getTasksList().stream().map(TaskInfo::of).forEach(tasks::add);
        } while (page.getMore() && page.getTasksCount() > 0 && tasks.size() < limit);
        return tasks;
    }

    public TaskInfo retryTask(long taskId) {
        return TaskInfo.of(withDeadline()
                .retryTask(RetryTaskRequest.newBuilder().setTaskId(taskId).build()));
    }

    public TaskCounts countTasks() {
        return TaskCounts.of(withDeadline().countTasks(CountTasksRequest.getDefaultInstance()));
    }

    public ClusterInfo clusterView() {
        return ClusterInfo.of(withDeadline().getClusterView(GetViewRequest.getDefaultInstance()));
    }

    /**
     * @param nodeId may also be the id of a drive
     * @param state up, draining or decommissioned
     * @param acceptLoss whether the node may be removed although it still has shards of objects
     * @param lossConfirmation the proof of the cluster secret, which is needed for that if locked data exists
     */
    public ClusterInfo setNodeState(String nodeId, String state, boolean acceptLoss, String lossConfirmation) {
        return ClusterInfo.of(stub.withDeadlineAfter(SHARD_COUNT_DEADLINE_SECONDS, TimeUnit.SECONDS)
                .setNodeState(SetNodeStateRequest.newBuilder()
                        .setNodeId(nodeId)
                        .setAcceptLoss(acceptLoss)
                        .setLossConfirmation(lossConfirmation)
                        .setState(NodeState.valueOf(ProtoEnumNames.constant(state, "NODE_STATE_")))
                        .build()));
    }

    /** Compares the catalogue with the drives, and lists a limited number of findings of each kind. */
    public CatalogueVerificationResult verify(int limit, Consumer<String> progress) {
        return new CatalogueVerifier(this::withDeadline, limit, progress).run();
    }

    /** @param subject a node, or the id of a drive */
    public DrainPreview previewDrain(String subject) {
        return DrainPreview.of(stub.withDeadlineAfter(SHARD_COUNT_DEADLINE_SECONDS, TimeUnit.SECONDS)
                .getDrainPreview(
                        GetDrainPreviewRequest.newBuilder().setNodeId(subject).build()));
    }

    public DrainDelays drainDelays() {
        return DrainDelays.read(withDeadline()::listTasks);
    }

    /** Returns the number of shards on each drive of a node, or on the one drive with this id. */
    public List<DriveShardCount> nodeShards(String nodeId) {
        return stub
                .withDeadlineAfter(SHARD_COUNT_DEADLINE_SECONDS, TimeUnit.SECONDS)
                .countNodeShards(
                        CountNodeShardsRequest.newBuilder().setNodeId(nodeId).build())
                .getDrivesList()
                .stream()
                .map(drive -> new DriveShardCount(drive.getDriveId(), drive.getShards()))
                .toList();
    }

    /** Returns what the gateways of the region served in the last hour, in samples of ten seconds. */
    public List<TrafficStatistics> traffic(Instant after) {
        return withDeadline()
                .getTraffic(GetTrafficRequest.newBuilder()
                        .setAfterMillis(after.toEpochMilli())
                        .build())
                .getSamplesList()
                .stream()
                .map(TrafficStatistics::of)
                .toList();
    }

    private AdminServiceBlockingStub withDeadline() {
        return stub.withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS);
    }
}
