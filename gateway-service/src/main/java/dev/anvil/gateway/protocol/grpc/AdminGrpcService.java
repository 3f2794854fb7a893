package dev.anvil.gateway.protocol.grpc;

import dev.anvil.admin.v1.AddDriveRequest;
import dev.anvil.admin.v1.AddDriveResponse;
import dev.anvil.admin.v1.AdminServiceGrpc;
import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.CallIamRequest;
import dev.anvil.admin.v1.CallIamResponse;
import dev.anvil.admin.v1.CancelTaskRequest;
import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.ConfigureBucketRequest;
import dev.anvil.admin.v1.ConfigureBucketResponse;
import dev.anvil.admin.v1.CountNodeShardsRequest;
import dev.anvil.admin.v1.CountNodeShardsResponse;
import dev.anvil.admin.v1.CountTasksRequest;
import dev.anvil.admin.v1.CountTasksResponse;
import dev.anvil.admin.v1.CreateIdentityProviderRequest;
import dev.anvil.admin.v1.CreateIdentityProviderResponse;
import dev.anvil.admin.v1.CreateRegionRequest;
import dev.anvil.admin.v1.CreateTenantBucketRequest;
import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.CreateUserRequest;
import dev.anvil.admin.v1.DeleteBucketResponse;
import dev.anvil.admin.v1.DeleteIdentityProviderRequest;
import dev.anvil.admin.v1.DeleteIdentityProviderResponse;
import dev.anvil.admin.v1.DeleteRegionRequest;
import dev.anvil.admin.v1.DeleteRegionResponse;
import dev.anvil.admin.v1.DeleteReplicationRequest;
import dev.anvil.admin.v1.DeleteReplicationResponse;
import dev.anvil.admin.v1.DeleteReplicationTargetRequest;
import dev.anvil.admin.v1.DeleteSettingRequest;
import dev.anvil.admin.v1.DeleteSettingResponse;
import dev.anvil.admin.v1.DeleteTenantRequest;
import dev.anvil.admin.v1.DeleteTenantResponse;
import dev.anvil.admin.v1.DeleteUserRequest;
import dev.anvil.admin.v1.DeleteUserResponse;
import dev.anvil.admin.v1.FindObjectsOfBlobsRequest;
import dev.anvil.admin.v1.FindObjectsOfBlobsResponse;
import dev.anvil.admin.v1.GetBucketUsageRequest;
import dev.anvil.admin.v1.GetCallerRequest;
import dev.anvil.admin.v1.GetCallerResponse;
import dev.anvil.admin.v1.GetDrainPreviewRequest;
import dev.anvil.admin.v1.GetDrainPreviewResponse;
import dev.anvil.admin.v1.GetRebalancingRequest;
import dev.anvil.admin.v1.GetRedundancyRequest;
import dev.anvil.admin.v1.GetRedundancyResponse;
import dev.anvil.admin.v1.GetSweepStateRequest;
import dev.anvil.admin.v1.GetTaskRequest;
import dev.anvil.admin.v1.GetTenantRequest;
import dev.anvil.admin.v1.GetTenantUsageRequest;
import dev.anvil.admin.v1.GetTrafficRequest;
import dev.anvil.admin.v1.GetTrafficResponse;
import dev.anvil.admin.v1.GetUserRequest;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.admin.v1.IamBatchRequest;
import dev.anvil.admin.v1.IamBatchResponse;
import dev.anvil.admin.v1.ImportIdentityRequest;
import dev.anvil.admin.v1.ImportIdentityResponse;
import dev.anvil.admin.v1.InviteNodeRequest;
import dev.anvil.admin.v1.InviteNodeResponse;
import dev.anvil.admin.v1.ListAdministratorsRequest;
import dev.anvil.admin.v1.ListAllBucketsRequest;
import dev.anvil.admin.v1.ListAuditRequest;
import dev.anvil.admin.v1.ListAuditResponse;
import dev.anvil.admin.v1.ListBucketsResponse;
import dev.anvil.admin.v1.ListEventTargetsRequest;
import dev.anvil.admin.v1.ListEventTargetsResponse;
import dev.anvil.admin.v1.ListFindingsRequest;
import dev.anvil.admin.v1.ListFindingsResponse;
import dev.anvil.admin.v1.ListIdentityProvidersRequest;
import dev.anvil.admin.v1.ListIdentityProvidersResponse;
import dev.anvil.admin.v1.ListKeysRequest;
import dev.anvil.admin.v1.ListKeysResponse;
import dev.anvil.admin.v1.ListRefusedEventsRequest;
import dev.anvil.admin.v1.ListRefusedEventsResponse;
import dev.anvil.admin.v1.ListRegionsRequest;
import dev.anvil.admin.v1.ListRegionsResponse;
import dev.anvil.admin.v1.ListReplicationTargetsRequest;
import dev.anvil.admin.v1.ListReplicationTargetsResponse;
import dev.anvil.admin.v1.ListReplicationsRequest;
import dev.anvil.admin.v1.ListReplicationsResponse;
import dev.anvil.admin.v1.ListSettingsRequest;
import dev.anvil.admin.v1.ListSettingsResponse;
import dev.anvil.admin.v1.ListTasksRequest;
import dev.anvil.admin.v1.ListTasksResponse;
import dev.anvil.admin.v1.ListTenantRequestsRequest;
import dev.anvil.admin.v1.ListTenantsRequest;
import dev.anvil.admin.v1.ListTenantsResponse;
import dev.anvil.admin.v1.ListUsersRequest;
import dev.anvil.admin.v1.ListUsersResponse;
import dev.anvil.admin.v1.LookUpBucketRequest;
import dev.anvil.admin.v1.PauseRebalancingRequest;
import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.admin.v1.PutReplicationRequest;
import dev.anvil.admin.v1.PutSettingRequest;
import dev.anvil.admin.v1.RebalancingStatus;
import dev.anvil.admin.v1.Region;
import dev.anvil.admin.v1.ReleaseDriveRequest;
import dev.anvil.admin.v1.ReleaseDriveResponse;
import dev.anvil.admin.v1.Replication;
import dev.anvil.admin.v1.ResendEventsRequest;
import dev.anvil.admin.v1.ResendEventsResponse;
import dev.anvil.admin.v1.ResetSecretRequest;
import dev.anvil.admin.v1.ResumeSweepRequest;
import dev.anvil.admin.v1.RetryTaskRequest;
import dev.anvil.admin.v1.RotateKeysRequest;
import dev.anvil.admin.v1.RotateKeysResponse;
import dev.anvil.admin.v1.RotateSecretRequest;
import dev.anvil.admin.v1.SetBucketPublicAccessRequest;
import dev.anvil.admin.v1.SetNodeStateRequest;
import dev.anvil.admin.v1.Setting;
import dev.anvil.admin.v1.SweepState;
import dev.anvil.admin.v1.Task;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.admin.v1.TenantReplicationTarget;
import dev.anvil.admin.v1.TestAlertsRequest;
import dev.anvil.admin.v1.TestAlertsResponse;
import dev.anvil.admin.v1.TestPolicyResponse;
import dev.anvil.admin.v1.UpdateBucketRequest;
import dev.anvil.admin.v1.UpdateRegionRequest;
import dev.anvil.admin.v1.UpdateTenantRequest;
import dev.anvil.admin.v1.UpdateUserRequest;
import dev.anvil.admin.v1.Usage;
import dev.anvil.admin.v1.User;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.admin.v1.VerifyBlobsRequest;
import dev.anvil.admin.v1.VerifyBlobsResponse;
import dev.anvil.admin.v1.VerifyDriveRequest;
import dev.anvil.admin.v1.VerifyDriveResponse;
import dev.anvil.api.v1.ListRequestsResponse;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.catalogue.peer.BucketProtoConverter;
import dev.anvil.catalogue.peer.ReplicationProtoConverter;
import dev.anvil.catalogue.queue.ReplicationTarget;
import dev.anvil.gateway.backend.cache.InvalidationListeners;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.operation.bucket.BucketObjectLock;
import dev.anvil.gateway.peer.TenantProtoConverter;
import dev.anvil.gateway.protocol.iam.AdministratorIamExecutor;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.metadata.v1.CreateBucketRequest;
import dev.anvil.metadata.v1.DeleteBucketRequest;
import dev.anvil.metadata.v1.FindRequestsRequest;
import dev.anvil.metadata.v1.NoteChangeRequest;
import dev.anvil.metadata.v1.NoteChangeResponse;
import dev.anvil.metadata.v1.PutBucketSettingRequest;
import dev.anvil.model.AdminRole;
import dev.anvil.model.BucketName;
import dev.anvil.model.crypto.LossConfirmation;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.policy.PublicReadPolicyEditor;
import dev.anvil.runtime.failure.RequestArguments;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.status.RedundancyProtoConverter;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * The administration API. It authorizes the calls, lets other services execute them, and then invalidates this
 * gateway's caches, so that a change is visible at once. A method that uses neither {@link #view} nor {@link #change}
 * checks the permissions of the caller itself.
 */
final class AdminGrpcService extends AdminServiceGrpc.AdminServiceImplBase {
    private static final Duration INVITATION_VALIDITY = Duration.ofMinutes(15);

    private final AdminBackendClients backends;
    private final LockedDataGuard lockedData;
    private final InvalidationListeners listeners;
    private final PolicyExplainer policyExplainer;
    private final IamExecutor iam;
    private final IdentityProviderAdministration identityProviders;
    private final IdentityImporter identityImporter;
    private final AlertAdministration alerts;
    private final ManifestAdministration manifests;
    private final SettingAdministration settings;
    private final LocalAddressFilter addresses;
    private final BiFunction<ReplicationTarget, Boolean, ReplicationTarget> targetPreparer;
    private final DriveAdministration drives;
    private final DamagedBlobFinder damagedBlobFinder;
    private final GarbageFinder garbageFinder;
    private final DrainAdministration drains;
    private final Optional<NodeInviter> inviter;
    private final Supplier<RedundancyReport> redundancy;

    /** See {@link AdministratorIamExecutor#execute}. */
    interface IamExecutor {
        String execute(
                Caller.User administrator,
                dev.anvil.gateway.backend.catalogue.Tenant account,
                String action,
                Map<String, String> parameters);
    }

    AdminGrpcService(
            AdminBackendClients backends,
            LockedDataGuard lockedData,
            StorageNodeClients storageNodes,
            InvalidationListeners listeners,
            PolicyExplainer policyExplainer,
            IamExecutor iam,
            IdentityProviderAdministration identityProviders,
            IdentityImporter identityImporter,
            AlertAdministration alerts,
            ManifestAdministration manifests,
            SettingAdministration settings,
            LocalAddressFilter addresses,
            Optional<NodeInviter> inviter,
            Supplier<RedundancyReport> redundancy,
            BiFunction<ReplicationTarget, Boolean, ReplicationTarget> targetPreparer) {
        this.drives = new DriveAdministration(backends, storageNodes, lockedData, redundancy);
        this.damagedBlobFinder = new DamagedBlobFinder(storageNodes);
        this.garbageFinder = new GarbageFinder(storageNodes);
        this.policyExplainer = policyExplainer;
        this.iam = iam;
        this.identityProviders = identityProviders;
        this.identityImporter = identityImporter;
        this.alerts = alerts;
        this.manifests = manifests;
        this.settings = settings;
        this.addresses = addresses;
        this.inviter = inviter;
        this.redundancy = redundancy;
        this.targetPreparer = targetPreparer;
        this.drains = new DrainAdministration(backends, lockedData, redundancy);
        this.lockedData = lockedData;
        this.backends = backends;
        this.listeners = listeners;
    }

    @Override
    public void getCaller(GetCallerRequest request, StreamObserver<GetCallerResponse> observer) {
        view(observer, () -> {
            return GetCallerResponse.newBuilder()
                    .setCanInviteNodes(
                            inviter.isPresent() && ApiCaller.current().adminRole() == AdminRole.SUPER_ADMIN)
                    .setTenant(ApiCaller.current().user().tenant().name())
                    .setArn(ApiCaller.current().user().arn())
                    .setAdminRole(
                            switch (ApiCaller.current().adminRole()) {
                                case NONE -> dev.anvil.admin.v1.AdminRole.ADMIN_ROLE_NONE;
                                case READ_ONLY_VIEWER -> dev.anvil.admin.v1.AdminRole.ADMIN_ROLE_READ_ONLY_VIEWER;
                                case SUPER_ADMIN -> dev.anvil.admin.v1.AdminRole.ADMIN_ROLE_SUPER_ADMIN;
                            })
                    .build();
        });
    }

    @Override
    public void getTraffic(GetTrafficRequest request, StreamObserver<GetTrafficResponse> observer) {
        view(observer, () -> backends.traffic().getTraffic(request));
    }

    @Override
    public void listRequests(ListTenantRequestsRequest request, StreamObserver<ListRequestsResponse> observer) {
        view(
                observer,
                () -> backends.traffic()
                        .findRequests(FindRequestsRequest.newBuilder()
                                .setTenantId(
                                        request.getTenant().isEmpty()
                                                ? ""
                                                : backends.tenant(request.getTenant())
                                                        .getTenantId())
                                .setFilter(request.getFilter())
                                .build()));
    }

    @Override
    public void listAudit(ListAuditRequest request, StreamObserver<ListAuditResponse> observer) {
        view(observer, () -> backends.audit().listAudit(request));
    }

    @Override
    public void listRegions(ListRegionsRequest request, StreamObserver<ListRegionsResponse> observer) {
        view(observer, () -> backends.regions().listRegions(request));
    }

    @Override
    public void createRegion(CreateRegionRequest request, StreamObserver<Region> observer) {
        change(observer, () -> {
            addresses.requirePermitted(request.getEndpoint());
            return backends.regions().createRegion(request);
        });
    }

    @Override
    public void updateRegion(UpdateRegionRequest request, StreamObserver<Region> observer) {
        change(observer, () -> {
            addresses.requirePermitted(request.getEndpoint());
            return backends.regions().updateRegion(request);
        });
    }

    @Override
    public void deleteRegion(DeleteRegionRequest request, StreamObserver<DeleteRegionResponse> observer) {
        change(observer, () -> backends.regions().deleteRegion(request));
    }

    @Override
    public void listTenants(ListTenantsRequest request, StreamObserver<ListTenantsResponse> observer) {
        view(observer, () -> backends.tenants().listTenants(request));
    }

    @Override
    public void getTenant(GetTenantRequest request, StreamObserver<Tenant> observer) {
        view(observer, () -> backends.tenants().getTenant(request));
    }

    @Override
    public void getTenantUsage(GetTenantUsageRequest request, StreamObserver<Usage> observer) {
        view(observer, () -> backends.usage().getTenantUsage(request));
    }

    @Override
    public void createTenant(CreateTenantRequest request, StreamObserver<Tenant> observer) {
        change(observer, () -> backends.tenants().createTenant(request));
    }

    @Override
    public void updateTenant(UpdateTenantRequest request, StreamObserver<Tenant> observer) {
        change(observer, () -> invalidateEverything(backends.tenants().updateTenant(request)));
    }

    @Override
    public void deleteTenant(DeleteTenantRequest request, StreamObserver<DeleteTenantResponse> observer) {
        change(observer, () -> backends.tenants().deleteTenant(request));
    }

    @Override
    public void listUsers(ListUsersRequest request, StreamObserver<ListUsersResponse> observer) {
        view(observer, () -> backends.users().listUsers(request));
    }

    @Override
    public void listAdministrators(ListAdministratorsRequest request, StreamObserver<ListUsersResponse> observer) {
        view(observer, () -> backends.users().listAdministrators(request));
    }

    @Override
    public void getUser(GetUserRequest request, StreamObserver<User> observer) {
        view(observer, () -> backends.users().getUser(request));
    }

    @Override
    public void createUser(CreateUserRequest request, StreamObserver<UserWithSecret> observer) {
        change(observer, () -> backends.users().createUser(request));
    }

    @Override
    public void updateUser(UpdateUserRequest request, StreamObserver<User> observer) {
        change(observer, () -> invalidate(backends.users().updateUser(request)));
    }

    @Override
    public void deleteUser(DeleteUserRequest request, StreamObserver<DeleteUserResponse> observer) {
        // The client id of the deleted user is not known here.
        change(observer, () -> invalidateEverything(backends.users().deleteUser(request)));
    }

    @Override
    public void resetSecret(ResetSecretRequest request, StreamObserver<UserWithSecret> observer) {
        change(observer, () -> invalidate(backends.users().resetSecret(request)));
    }

    @Override
    public void rotateSecret(RotateSecretRequest request, StreamObserver<UserWithSecret> observer) {
        change(observer, () -> invalidate(backends.users().rotateSecret(request)));
    }

    /** Users without an administrative role can also grant policies that they have themselves. */
    @Override
    public void grantPolicy(PolicyRequest request, StreamObserver<User> observer) {
        GrpcResponses.respond(observer, () -> {
            PolicyChangeCheck.require(ApiCaller.current(), request);
            return invalidate(backends.users().grantPolicy(request));
        });
    }

    @Override
    public void revokePolicy(PolicyRequest request, StreamObserver<User> observer) {
        GrpcResponses.respond(observer, () -> {
            PolicyChangeCheck.require(ApiCaller.current(), request);
            return invalidate(backends.users().revokePolicy(request));
        });
    }

    @Override
    public void testPolicy(PolicyRequest request, StreamObserver<TestPolicyResponse> observer) {
        view(observer, () -> {
            User user = backends.users()
                    .getUser(GetUserRequest.newBuilder()
                            .setTenant(request.getTenant())
                            .setName(request.getUser())
                            .build());
            return policyExplainer.test(user, request.getPolicy());
        });
    }

    @Override
    public void callIam(CallIamRequest request, StreamObserver<CallIamResponse> observer) {
        GrpcResponses.respond(observer, () -> {
            ApiCaller caller = ApiCaller.current();
            caller.requireRole(
                    AdministratorIamExecutor.isChange(request.getAction())
                            ? AdminRole.SUPER_ADMIN
                            : AdminRole.READ_ONLY_VIEWER);
            var account = TenantProtoConverter.tenant(backends.tenant(request.getTenant()));
            return CallIamResponse.newBuilder()
                    .setResult(iam.execute(caller.user(), account, request.getAction(), request.getParametersMap()))
                    .build();
        });
    }

    @Override
    public void callIamBatch(IamBatchRequest request, StreamObserver<IamBatchResponse> observer) {
        change(observer, () -> manifests.callIamBatch(request));
    }

    @Override
    public void listIdentityProviders(
            ListIdentityProvidersRequest request, StreamObserver<ListIdentityProvidersResponse> observer) {
        view(observer, () -> identityProviders.list(request, backends));
    }

    @Override
    public void createIdentityProvider(
            CreateIdentityProviderRequest request, StreamObserver<CreateIdentityProviderResponse> observer) {
        change(observer, () -> identityProviders.create(request, backends));
    }

    @Override
    public void deleteIdentityProvider(
            DeleteIdentityProviderRequest request, StreamObserver<DeleteIdentityProviderResponse> observer) {
        change(observer, () -> identityProviders.delete(request, backends));
    }

    @Override
    public void importIdentity(ImportIdentityRequest request, StreamObserver<ImportIdentityResponse> observer) {
        change(observer, () -> {
            identityImporter.execute(request, backends);
            return invalidateEverything(ImportIdentityResponse.getDefaultInstance());
        });
    }

    @Override
    public void listSettings(ListSettingsRequest request, StreamObserver<ListSettingsResponse> observer) {
        view(
                observer,
                () -> settings.list(request, backends, ApiCaller.current().adminRole()));
    }

    @Override
    public void putSetting(PutSettingRequest request, StreamObserver<Setting> observer) {
        change(observer, () -> settings.put(request, backends));
    }

    @Override
    public void deleteSetting(DeleteSettingRequest request, StreamObserver<DeleteSettingResponse> observer) {
        change(observer, () -> settings.delete(request, backends));
    }

    @Override
    public void listFindings(ListFindingsRequest request, StreamObserver<ListFindingsResponse> observer) {
        view(observer, () -> alerts.findings());
    }

    @Override
    public void testAlerts(TestAlertsRequest request, StreamObserver<TestAlertsResponse> observer) {
        change(observer, () -> alerts.test(request));
    }

    @Override
    public void listBuckets(ListAllBucketsRequest request, StreamObserver<ListBucketsResponse> observer) {
        view(observer, () -> backends.buckets().listAllBuckets(request));
    }

    @Override
    public void getBucket(LookUpBucketRequest request, StreamObserver<Bucket> observer) {
        view(observer, () -> backends.buckets().lookUpBucket(request));
    }

    @Override
    public void getBucketUsage(GetBucketUsageRequest request, StreamObserver<Usage> observer) {
        view(observer, () -> backends.usage().getBucketUsage(request));
    }

    @Override
    public void createBucket(CreateTenantBucketRequest request, StreamObserver<Bucket> observer) {
        change(
                observer,
                () -> invalidate(backends.buckets()
                        .createBucket(CreateBucketRequest.newBuilder()
                                .setName(request.getName())
                                .setTenantId(
                                        backends.tenant(request.getTenant()).getTenantId())
                                .setRegion(request.getRegion())
                                .build())));
    }

    @Override
    public void configureBucket(ConfigureBucketRequest request, StreamObserver<ConfigureBucketResponse> observer) {
        change(observer, () -> manifests.configureBucket(request));
    }

    @Override
    public void updateBucket(UpdateBucketRequest request, StreamObserver<Bucket> observer) {
        change(observer, () -> invalidate(backends.buckets().updateBucket(request)));
    }

    @Override
    public void setBucketPublicAccess(SetBucketPublicAccessRequest request, StreamObserver<Bucket> observer) {
        change(observer, () -> {
            Bucket bucket = bucket(request.getName());
            String policy = PublicReadPolicyEditor.change(
                    bucket.getSettingsMap().get(BucketSetting.POLICY.documentName()),
                    new BucketName(bucket.getName()),
                    request.getPublic());
            var setting = PutBucketSettingRequest.newBuilder()
                    .setName(request.getName())
                    .setSetting(BucketSetting.POLICY.documentName());
            if (policy != null) {
                setting.setDocument(policy).setPublicPolicy(request.getPublic());
            }
            return invalidate(backends.buckets().putBucketSetting(setting.build()));
        });
    }

    @Override
    public void deleteBucketPolicy(LookUpBucketRequest request, StreamObserver<Bucket> observer) {
        change(
                observer,
                () -> invalidate(backends.buckets()
                        .putBucketSetting(PutBucketSettingRequest.newBuilder()
                                .setName(request.getName())
                                .setSetting(BucketSetting.POLICY.documentName())
                                .build())));
    }

    @Override
    public void deleteBucket(LookUpBucketRequest request, StreamObserver<DeleteBucketResponse> observer) {
        change(observer, () -> {
            Bucket bucket = backends.buckets().lookUpBucket(request);
            DeleteBucketResponse response = backends.buckets()
                    .deleteBucket(DeleteBucketRequest.newBuilder()
                            .setName(bucket.getName())
                            .setTenantId(bucket.getTenantId())
                            .build());
            invalidate(bucket);
            return response;
        });
    }

    @Override
    public void listReplications(ListReplicationsRequest request, StreamObserver<ListReplicationsResponse> observer) {
        view(observer, () -> backends.replications().listReplications(request));
    }

    @Override
    public void putReplication(PutReplicationRequest request, StreamObserver<Replication> observer) {
        change(observer, () -> {
            addresses.requirePermitted(request.getTarget().getEndpoint());
            Bucket bucket = bucket(request.getBucket());
            boolean lock =
                    BucketObjectLock.of(BucketProtoConverter.bucket(bucket)).isPresent();
            return backends.replications()
                    .putReplication(request.toBuilder()
                            .setTarget(prepare(request.getTarget(), lock))
                            .build());
        });
    }

    @Override
    public void deleteReplication(
            DeleteReplicationRequest request, StreamObserver<DeleteReplicationResponse> observer) {
        change(observer, () -> backends.replications().deleteReplication(request));
    }

    @Override
    public void listReplicationTargets(
            ListReplicationTargetsRequest request, StreamObserver<ListReplicationTargetsResponse> observer) {
        view(observer, () -> backends.replications().listReplicationTargets(request));
    }

    @Override
    public void putReplicationTarget(
            TenantReplicationTarget request, StreamObserver<TenantReplicationTarget> observer) {
        change(observer, () -> {
            addresses.requirePermitted(request.getTarget().getEndpoint());
            // A wrong name must not leave a bucket in the other store.
            var _ = RequestArguments.read(request.getName(), BucketName::new);
            var _ = backends.tenant(request.getTenant());
            return backends.replications()
                    .putReplicationTarget(request.toBuilder()
                            .setTarget(prepare(request.getTarget(), request.getObjectLock()))
                            .build());
        });
    }

    @Override
    public void deleteReplicationTarget(
            DeleteReplicationTargetRequest request, StreamObserver<DeleteReplicationResponse> observer) {
        change(observer, () -> backends.replications().deleteReplicationTarget(request));
    }

    @Override
    public void listEventTargets(ListEventTargetsRequest request, StreamObserver<ListEventTargetsResponse> observer) {
        view(observer, () -> backends.subscriptions().listEventTargets(request));
    }

    @Override
    public void listRefusedEvents(
            ListRefusedEventsRequest request, StreamObserver<ListRefusedEventsResponse> observer) {
        view(observer, () -> backends.subscriptions().listRefusedEvents(request));
    }

    @Override
    public void resendEvents(ResendEventsRequest request, StreamObserver<ResendEventsResponse> observer) {
        change(observer, () -> backends.subscriptions().resendEvents(request));
    }

    @Override
    public void listTasks(ListTasksRequest request, StreamObserver<ListTasksResponse> observer) {
        view(observer, () -> backends.tasks().listTasks(request));
    }

    @Override
    public void countTasks(CountTasksRequest request, StreamObserver<CountTasksResponse> observer) {
        view(observer, () -> backends.tasks().countTasks(request));
    }

    @Override
    public void getTask(GetTaskRequest request, StreamObserver<Task> observer) {
        view(observer, () -> backends.tasks().getTask(request));
    }

    @Override
    public void retryTask(RetryTaskRequest request, StreamObserver<Task> observer) {
        change(observer, () -> backends.tasks().retryTask(request));
    }

    @Override
    public void cancelTask(CancelTaskRequest request, StreamObserver<Task> observer) {
        change(observer, () -> backends.tasks().cancelTask(request));
    }

    @Override
    public void getClusterView(GetViewRequest request, StreamObserver<ClusterView> observer) {
        view(observer, () -> backends.membership().getView(request));
    }

    @Override
    public void setNodeState(SetNodeStateRequest request, StreamObserver<ClusterView> observer) {
        change(observer, () -> drains.setState(request));
    }

    @Override
    public void addDrive(AddDriveRequest request, StreamObserver<AddDriveResponse> observer) {
        change(observer, () -> drives.add(request));
    }

    @Override
    public void releaseDrive(ReleaseDriveRequest request, StreamObserver<ReleaseDriveResponse> observer) {
        change(observer, () -> drives.release(request));
    }

    @Override
    public void inviteNode(InviteNodeRequest request, StreamObserver<InviteNodeResponse> observer) {
        change(observer, () -> {
            NodeInviter allowed = inviter.orElseThrow(() -> new ServiceFailure(
                    ServiceFailure.Kind.PRECONDITION,
                    "INVITATIONS_DISABLED",
                    "this node creates invitations only on its machine: run `anvil admin nodes invite` there"));
            NoteChangeResponse _ = backends.audit()
                    .noteChange(NoteChangeRequest.newBuilder()
                            .setAction("node.invite")
                            .setSubject("cluster")
                            .build());
            return InviteNodeResponse.newBuilder()
                    .setCommand(allowed.invite(
                            ApiCaller.current().description(),
                            INVITATION_VALIDITY,
                            BearerInterceptor.laterCheckOf(AdminRole.SUPER_ADMIN)))
                    .setValidSeconds(INVITATION_VALIDITY.toSeconds())
                    .build();
        });
    }

    @Override
    public void countNodeShards(CountNodeShardsRequest request, StreamObserver<CountNodeShardsResponse> observer) {
        view(observer, () -> drains.countShards(request.getNodeId()));
    }

    @Override
    public void getDrainPreview(GetDrainPreviewRequest request, StreamObserver<GetDrainPreviewResponse> observer) {
        view(observer, () -> drains.preview(request.getNodeId()));
    }

    @Override
    public void getRedundancy(GetRedundancyRequest request, StreamObserver<GetRedundancyResponse> observer) {
        view(observer, () -> RedundancyProtoConverter.message(redundancy.get()));
    }

    @Override
    public void getSweepState(GetSweepStateRequest request, StreamObserver<SweepState> observer) {
        view(observer, () -> backends.blobs().getSweepState(request));
    }

    @Override
    public void resumeSweep(ResumeSweepRequest request, StreamObserver<SweepState> observer) {
        change(observer, () -> {
            lockedData.requireConfirmation(
                    request.getLossConfirmation(), LossConfirmation.SWEEP, "anvil admin sweep resume");
            return backends.blobs().resumeSweep(request);
        });
    }

    @Override
    public void verifyBlobs(VerifyBlobsRequest request, StreamObserver<VerifyBlobsResponse> observer) {
        view(observer, () -> damagedBlobFinder.findPage(request, backends.blobs()));
    }

    @Override
    public void findObjectsOfBlobs(
            FindObjectsOfBlobsRequest request, StreamObserver<FindObjectsOfBlobsResponse> observer) {
        view(observer, () -> backends.blobs().findObjectsOfBlobs(request));
    }

    @Override
    public void verifyDrive(VerifyDriveRequest request, StreamObserver<VerifyDriveResponse> observer) {
        view(observer, () -> garbageFinder.findPage(request, backends.blobs()));
    }

    @Override
    public void getRebalancing(GetRebalancingRequest request, StreamObserver<RebalancingStatus> observer) {
        view(observer, () -> backends.rebalancing().getRebalancing(request));
    }

    @Override
    public void pauseRebalancing(PauseRebalancingRequest request, StreamObserver<RebalancingStatus> observer) {
        change(observer, () -> backends.rebalancing().pauseRebalancing(request));
    }

    @Override
    public void listKeys(ListKeysRequest request, StreamObserver<ListKeysResponse> observer) {
        view(observer, () -> backends.keys().listKeys(request));
    }

    @Override
    public void rotateKeys(RotateKeysRequest request, StreamObserver<RotateKeysResponse> observer) {
        change(observer, () -> backends.keys().rotateKeys(request));
    }

    private static <R> void view(StreamObserver<R> observer, Supplier<R> work) {
        respond(AdminRole.READ_ONLY_VIEWER, observer, work);
    }

    private static <R> void change(StreamObserver<R> observer, Supplier<R> work) {
        respond(AdminRole.SUPER_ADMIN, observer, work);
    }

    private static <R> void respond(AdminRole required, StreamObserver<R> observer, Supplier<R> work) {
        GrpcResponses.respond(observer, () -> {
            ApiCaller.current().requireRole(required);
            return work.get();
        });
    }

    private Bucket bucket(String name) {
        return backends.buckets()
                .lookUpBucket(LookUpBucketRequest.newBuilder().setName(name).build());
    }

    private dev.anvil.admin.v1.ReplicationTarget prepare(dev.anvil.admin.v1.ReplicationTarget target, boolean lock) {
        return ReplicationProtoConverter.message(
                targetPreparer.apply(RequestArguments.read(target, ReplicationProtoConverter::target), lock));
    }

    private <T> T invalidateEverything(T response) {
        listeners.everythingChanged();
        return response;
    }

    private Bucket invalidate(Bucket bucket) {
        listeners.bucketChanged(new BucketName(bucket.getName()));
        return bucket;
    }

    private UserWithSecret invalidate(UserWithSecret user) {
        invalidate(user.getUser());
        return user;
    }

    private User invalidate(User user) {
        listeners.credentialChanged(user.getClientId());
        return user;
    }
}
