package dev.anvil.gateway.grpc;

import dev.anvil.admin.v1.AdminServiceGrpc;
import dev.anvil.admin.v1.App;
import dev.anvil.admin.v1.AppWithSecret;
import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.CallIamRequest;
import dev.anvil.admin.v1.CallIamResponse;
import dev.anvil.admin.v1.CreateTenantBucketRequest;
import dev.anvil.admin.v1.DeleteBucketResponse;
import dev.anvil.admin.v1.GetAppRequest;
import dev.anvil.admin.v1.GetCallerResponse;
import dev.anvil.admin.v1.ImportIdentityRequest;
import dev.anvil.admin.v1.ImportIdentityResponse;
import dev.anvil.admin.v1.InviteNodeResponse;
import dev.anvil.admin.v1.ListTenantRequestsRequest;
import dev.anvil.admin.v1.LookUpBucketRequest;
import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.admin.v1.PutReplicationRequest;
import dev.anvil.admin.v1.Replication;
import dev.anvil.admin.v1.ResumeSweepRequest;
import dev.anvil.admin.v1.SetBucketPublicAccessRequest;
import dev.anvil.admin.v1.SweepState;
import dev.anvil.admin.v1.TenantReplicationTarget;
import dev.anvil.admin.v1.TestPolicyResponse;
import dev.anvil.api.v1.ListRequestsResponse;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.catalogue.peer.BucketProtoConverter;
import dev.anvil.catalogue.peer.ReplicationProtoConverter;
import dev.anvil.catalogue.queue.ReplicationTarget;
import dev.anvil.gateway.auth.Caller;
import dev.anvil.gateway.cache.CatalogueChangeListeners;
import dev.anvil.gateway.catalogue.Tenant;
import dev.anvil.gateway.iam.AdministratorIamExecutor;
import dev.anvil.gateway.outbound.LocalAddressFilter;
import dev.anvil.gateway.peer.TenantProtoConverter;
import dev.anvil.gateway.s3.lock.BucketObjectLock;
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
import dev.anvil.runtime.failure.IllegalArgumentExceptionTranslator;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The administration API. It authorizes the calls, lets other services execute them, and then invalidates this
 * gateway's caches, so that a change is visible at once.
 */
final class AdminGrpcService implements BindableService, AdminServiceGrpc.AsyncService {
    private static final Duration INVITATION_VALIDITY = Duration.ofMinutes(15);

    private final AdminBackendClients backends;
    private final LockedDataGuard lockedData;
    private final CatalogueChangeListeners changes;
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
    private final OrphanedShardFinder orphanedShardFinder;
    private final NodeDrainAndRemovalHandler nodes;
    private final Optional<NodeInviter> inviter;
    private final Supplier<RedundancyReport> redundancy;

    /** See {@link AdministratorIamExecutor#execute}. */
    interface IamExecutor {
        String execute(Caller.App administrator, Tenant account, String action, Map<String, String> parameters);
    }

    AdminGrpcService(
            AdminBackendClients backends,
            LockedDataGuard lockedData,
            StorageNodeClients storageNodes,
            CatalogueChangeListeners changes,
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
        this.orphanedShardFinder = new OrphanedShardFinder(storageNodes);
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
        this.nodes = new NodeDrainAndRemovalHandler(backends, lockedData, redundancy);
        this.lockedData = lockedData;
        this.backends = backends;
        this.changes = changes;
    }

    /** Lists every method with the role that it requires. If one is missing, the service does not start. */
    @Override
    public ServerServiceDefinition bindService() {
        MethodTable methods = new MethodTable();

        methods.view(AdminServiceGrpc.getGetCallerMethod(), _ -> caller());
        methods.view(
                AdminServiceGrpc.getGetTrafficMethod(), r -> backends.traffic().getTraffic(r));
        methods.view(AdminServiceGrpc.getListRequestsMethod(), this::listRequests);
        methods.view(
                AdminServiceGrpc.getListAuditMethod(), r -> backends.audit().listAudit(r));

        methods.view(
                AdminServiceGrpc.getListRegionsMethod(), r -> backends.regions().listRegions(r));
        methods.change(AdminServiceGrpc.getCreateRegionMethod(), r -> {
            addresses.requirePermitted(r.getEndpoint());
            return backends.regions().createRegion(r);
        });
        methods.change(AdminServiceGrpc.getUpdateRegionMethod(), r -> {
            addresses.requirePermitted(r.getEndpoint());
            return backends.regions().updateRegion(r);
        });
        methods.change(
                AdminServiceGrpc.getDeleteRegionMethod(),
                r -> backends.regions().deleteRegion(r));

        methods.view(
                AdminServiceGrpc.getListTenantsMethod(), r -> backends.tenants().listTenants(r));
        methods.view(
                AdminServiceGrpc.getGetTenantMethod(), r -> backends.tenants().getTenant(r));
        methods.view(
                AdminServiceGrpc.getGetTenantUsageMethod(),
                r -> backends.usage().getTenantUsage(r));
        methods.change(
                AdminServiceGrpc.getCreateTenantMethod(),
                r -> backends.tenants().createTenant(r));
        methods.change(
                AdminServiceGrpc.getUpdateTenantMethod(),
                r -> invalidateEverything(backends.tenants().updateTenant(r)));
        methods.change(
                AdminServiceGrpc.getDeleteTenantMethod(),
                r -> backends.tenants().deleteTenant(r));

        methods.view(AdminServiceGrpc.getListAppsMethod(), r -> backends.apps().listApps(r));
        methods.view(
                AdminServiceGrpc.getListAdministratorsMethod(),
                r -> backends.apps().listAdministrators(r));
        methods.view(AdminServiceGrpc.getGetAppMethod(), r -> backends.apps().getApp(r));
        methods.change(
                AdminServiceGrpc.getCreateAppMethod(), r -> backends.apps().createApp(r));
        methods.change(
                AdminServiceGrpc.getUpdateAppMethod(),
                r -> invalidate(backends.apps().updateApp(r)));
        // The client id of the deleted app is not known here.
        methods.change(
                AdminServiceGrpc.getDeleteAppMethod(),
                r -> invalidateEverything(backends.apps().deleteApp(r)));
        methods.change(
                AdminServiceGrpc.getResetSecretMethod(),
                r -> invalidate(backends.apps().resetSecret(r)));
        methods.change(
                AdminServiceGrpc.getRotateSecretMethod(),
                r -> invalidate(backends.apps().rotateSecret(r)));
        methods.add(AdminServiceGrpc.getGrantPolicyMethod(), this::grantPolicy);
        methods.add(AdminServiceGrpc.getRevokePolicyMethod(), this::revokePolicy);
        methods.view(AdminServiceGrpc.getTestPolicyMethod(), this::testPolicy);
        methods.add(AdminServiceGrpc.getCallIamMethod(), this::callIam);
        methods.change(AdminServiceGrpc.getCallIamBatchMethod(), manifests::callIamBatch);

        methods.view(AdminServiceGrpc.getListIdentityProvidersMethod(), r -> identityProviders.list(r, backends));
        methods.change(AdminServiceGrpc.getCreateIdentityProviderMethod(), r -> identityProviders.create(r, backends));
        methods.change(AdminServiceGrpc.getDeleteIdentityProviderMethod(), r -> identityProviders.delete(r, backends));
        methods.change(AdminServiceGrpc.getImportIdentityMethod(), this::importIdentity);

        methods.view(
                AdminServiceGrpc.getListSettingsMethod(),
                r -> settings.list(r, backends, ApiCaller.current().adminRole()));
        methods.change(AdminServiceGrpc.getPutSettingMethod(), r -> settings.put(r, backends));
        methods.change(AdminServiceGrpc.getDeleteSettingMethod(), r -> settings.delete(r, backends));
        methods.view(AdminServiceGrpc.getListFindingsMethod(), _ -> alerts.findings());
        methods.change(AdminServiceGrpc.getTestAlertsMethod(), alerts::test);

        methods.view(
                AdminServiceGrpc.getListBucketsMethod(), r -> backends.buckets().listAllBuckets(r));
        methods.view(
                AdminServiceGrpc.getGetBucketMethod(), r -> backends.buckets().lookUpBucket(r));
        methods.view(
                AdminServiceGrpc.getGetBucketUsageMethod(),
                r -> backends.usage().getBucketUsage(r));
        methods.change(AdminServiceGrpc.getCreateBucketMethod(), this::createBucket);
        methods.change(AdminServiceGrpc.getConfigureBucketMethod(), manifests::configureBucket);
        methods.change(
                AdminServiceGrpc.getUpdateBucketMethod(),
                r -> invalidate(backends.buckets().updateBucket(r)));
        methods.change(AdminServiceGrpc.getSetBucketPublicAccessMethod(), this::setPublicAccess);
        methods.change(AdminServiceGrpc.getDeleteBucketPolicyMethod(), this::deleteBucketPolicy);
        methods.change(AdminServiceGrpc.getDeleteBucketMethod(), this::deleteBucket);

        methods.view(
                AdminServiceGrpc.getListReplicationsMethod(),
                r -> backends.replications().listReplications(r));
        methods.change(AdminServiceGrpc.getPutReplicationMethod(), this::putReplication);
        methods.change(
                AdminServiceGrpc.getDeleteReplicationMethod(),
                r -> backends.replications().deleteReplication(r));
        methods.view(
                AdminServiceGrpc.getListReplicationTargetsMethod(),
                r -> backends.replications().listReplicationTargets(r));
        methods.change(AdminServiceGrpc.getPutReplicationTargetMethod(), this::putReplicationTarget);
        methods.change(
                AdminServiceGrpc.getDeleteReplicationTargetMethod(),
                r -> backends.replications().deleteReplicationTarget(r));

        methods.view(
                AdminServiceGrpc.getListTasksMethod(), r -> backends.tasks().listTasks(r));
        methods.view(
                AdminServiceGrpc.getCountTasksMethod(), r -> backends.tasks().countTasks(r));
        methods.view(AdminServiceGrpc.getGetTaskMethod(), r -> backends.tasks().getTask(r));
        methods.change(
                AdminServiceGrpc.getRetryTaskMethod(), r -> backends.tasks().retryTask(r));
        methods.change(
                AdminServiceGrpc.getCancelTaskMethod(), r -> backends.tasks().cancelTask(r));

        methods.view(
                AdminServiceGrpc.getGetClusterViewMethod(),
                r -> backends.membership().getView(r));
        methods.change(AdminServiceGrpc.getSetNodeStateMethod(), nodes::setState);
        methods.change(AdminServiceGrpc.getAddDriveMethod(), drives::add);
        methods.change(AdminServiceGrpc.getReleaseDriveMethod(), drives::release);
        methods.change(AdminServiceGrpc.getInviteNodeMethod(), _ -> inviteNode());
        methods.view(AdminServiceGrpc.getCountNodeShardsMethod(), r -> nodes.countShards(r.getNodeId()));
        methods.view(AdminServiceGrpc.getGetDrainPreviewMethod(), r -> nodes.preview(r.getNodeId()));
        methods.view(
                AdminServiceGrpc.getGetRedundancyMethod(), _ -> RedundancyResponseWriter.message(redundancy.get()));

        methods.view(
                AdminServiceGrpc.getGetSweepStateMethod(), r -> backends.blobs().getSweepState(r));
        methods.change(AdminServiceGrpc.getResumeSweepMethod(), this::resumeSweep);
        methods.view(AdminServiceGrpc.getVerifyBlobsMethod(), r -> damagedBlobFinder.findPage(r, backends.blobs()));
        methods.view(
                AdminServiceGrpc.getFindObjectsOfBlobsMethod(),
                r -> backends.blobs().findObjectsOfBlobs(r));
        methods.view(AdminServiceGrpc.getVerifyDriveMethod(), r -> orphanedShardFinder.findPage(r, backends.blobs()));

        methods.view(
                AdminServiceGrpc.getGetRebalancingMethod(),
                r -> backends.rebalancing().getRebalancing(r));
        methods.change(
                AdminServiceGrpc.getPauseRebalancingMethod(),
                r -> backends.rebalancing().pauseRebalancing(r));

        methods.view(AdminServiceGrpc.getListKeysMethod(), r -> backends.keys().listKeys(r));
        methods.change(
                AdminServiceGrpc.getRotateKeysMethod(), r -> backends.keys().rotateKeys(r));

        return methods.build();
    }

    private InviteNodeResponse inviteNode() {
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
    }

    private GetCallerResponse caller() {
        return GetCallerResponse.newBuilder()
                .setCanInviteNodes(inviter.isPresent() && ApiCaller.current().adminRole() == AdminRole.SUPER_ADMIN)
                .setTenant(ApiCaller.current().app().tenant().name())
                .setArn(ApiCaller.current().app().arn())
                .setAdminRole(
                        switch (ApiCaller.current().adminRole()) {
                            case NONE -> dev.anvil.admin.v1.AdminRole.ADMIN_ROLE_NONE;
                            case READ_ONLY_VIEWER -> dev.anvil.admin.v1.AdminRole.ADMIN_ROLE_READ_ONLY_VIEWER;
                            case SUPER_ADMIN -> dev.anvil.admin.v1.AdminRole.ADMIN_ROLE_SUPER_ADMIN;
                        })
                .build();
    }

    /** Apps without an administrative role can also grant policies that they have themselves. */
    private App grantPolicy(PolicyRequest request) {
        PolicyChangeCheck.require(ApiCaller.current(), request);
        return invalidate(backends.apps().grantPolicy(request));
    }

    private App revokePolicy(PolicyRequest request) {
        PolicyChangeCheck.require(ApiCaller.current(), request);
        return invalidate(backends.apps().revokePolicy(request));
    }

    private TestPolicyResponse testPolicy(PolicyRequest request) {
        App app = backends.apps()
                .getApp(GetAppRequest.newBuilder()
                        .setTenant(request.getTenant())
                        .setName(request.getApp())
                        .build());
        return policyExplainer.test(app, request.getPolicy());
    }

    private ListRequestsResponse listRequests(ListTenantRequestsRequest request) {
        return backends.traffic()
                .findRequests(FindRequestsRequest.newBuilder()
                        .setTenantId(
                                request.getTenant().isEmpty()
                                        ? ""
                                        : backends.tenant(request.getTenant()).getTenantId())
                        .setFilter(request.getFilter())
                        .build());
    }

    private CallIamResponse callIam(CallIamRequest request) {
        ApiCaller caller = ApiCaller.current();
        caller.requireRole(
                AdministratorIamExecutor.isChange(request.getAction())
                        ? AdminRole.SUPER_ADMIN
                        : AdminRole.READ_ONLY_VIEWER);
        Tenant account = TenantProtoConverter.tenant(backends.tenant(request.getTenant()));
        return CallIamResponse.newBuilder()
                .setResult(iam.execute(caller.app(), account, request.getAction(), request.getParametersMap()))
                .build();
    }

    private ImportIdentityResponse importIdentity(ImportIdentityRequest request) {
        identityImporter.execute(request, backends);
        return invalidateEverything(ImportIdentityResponse.getDefaultInstance());
    }

    private SweepState resumeSweep(ResumeSweepRequest request) {
        lockedData.requireConfirmation(
                request.getLossConfirmation(), LossConfirmation.SWEEP, "anvil admin sweep resume");
        return backends.blobs().resumeSweep(request);
    }

    private Bucket createBucket(CreateTenantBucketRequest request) {
        return invalidate(backends.buckets()
                .createBucket(CreateBucketRequest.newBuilder()
                        .setName(request.getName())
                        .setTenantId(backends.tenant(request.getTenant()).getTenantId())
                        .setRegion(request.getRegion())
                        .build()));
    }

    private Bucket setPublicAccess(SetBucketPublicAccessRequest request) {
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
    }

    private Bucket deleteBucketPolicy(LookUpBucketRequest request) {
        return invalidate(backends.buckets()
                .putBucketSetting(PutBucketSettingRequest.newBuilder()
                        .setName(request.getName())
                        .setSetting(BucketSetting.POLICY.documentName())
                        .build()));
    }

    private Bucket bucket(String name) {
        return backends.buckets()
                .lookUpBucket(LookUpBucketRequest.newBuilder().setName(name).build());
    }

    private DeleteBucketResponse deleteBucket(LookUpBucketRequest request) {
        Bucket bucket = backends.buckets().lookUpBucket(request);
        DeleteBucketResponse response = backends.buckets()
                .deleteBucket(DeleteBucketRequest.newBuilder()
                        .setName(bucket.getName())
                        .setTenantId(bucket.getTenantId())
                        .build());
        invalidate(bucket);
        return response;
    }

    private Replication putReplication(PutReplicationRequest request) {
        addresses.requirePermitted(request.getTarget().getEndpoint());
        Bucket bucket = bucket(request.getBucket());
        boolean lock = BucketObjectLock.of(BucketProtoConverter.bucket(bucket)).isPresent();
        return backends.replications()
                .putReplication(request.toBuilder()
                        .setTarget(prepare(request.getTarget(), lock))
                        .build());
    }

    private TenantReplicationTarget putReplicationTarget(TenantReplicationTarget request) {
        addresses.requirePermitted(request.getTarget().getEndpoint());
        // A wrong name must not leave a bucket in the other store.
        var _ = IllegalArgumentExceptionTranslator.read(request.getName(), BucketName::new);
        var _ = backends.tenant(request.getTenant());
        return backends.replications()
                .putReplicationTarget(request.toBuilder()
                        .setTarget(prepare(request.getTarget(), request.getObjectLock()))
                        .build());
    }

    private dev.anvil.admin.v1.ReplicationTarget prepare(
            dev.anvil.admin.v1.ReplicationTarget target, boolean lock) {
        return ReplicationProtoConverter.message(targetPreparer.apply(
                IllegalArgumentExceptionTranslator.read(target, ReplicationProtoConverter::target), lock));
    }

    private <T> T invalidateEverything(T response) {
        changes.everythingChanged();
        return response;
    }

    private Bucket invalidate(Bucket bucket) {
        changes.bucketChanged(new BucketName(bucket.getName()));
        return bucket;
    }

    private AppWithSecret invalidate(AppWithSecret app) {
        invalidate(app.getApp());
        return app;
    }

    private App invalidate(App app) {
        changes.credentialChanged(app.getClientId());
        return app;
    }

    /** The methods of the service, each with the check of the role that it requires. */
    private static final class MethodTable {
        private final ServerServiceDefinition.Builder definition =
                ServerServiceDefinition.builder(AdminServiceGrpc.getServiceDescriptor());

        /** Adds a method that reads. */
        <Q, R> void view(MethodDescriptor<Q, R> method, Function<Q, R> handler) {
            add(method, requiring(AdminRole.READ_ONLY_VIEWER, handler));
        }

        /** Adds a method that changes something. */
        <Q, R> void change(MethodDescriptor<Q, R> method, Function<Q, R> handler) {
            add(method, requiring(AdminRole.SUPER_ADMIN, handler));
        }

        /** Adds a method that checks the permissions of the caller itself. */
        <Q, R> void add(MethodDescriptor<Q, R> method, Function<Q, R> handler) {
            definition.addMethod(
                    method,
                    ServerCalls.asyncUnaryCall((Q request, StreamObserver<R> observer) ->
                            GrpcResponses.respond(observer, () -> handler.apply(request))));
        }

        private static <Q, R> Function<Q, R> requiring(AdminRole role, Function<Q, R> handler) {
            return request -> {
                ApiCaller.current().requireRole(role);
                return handler.apply(request);
            };
        }

        ServerServiceDefinition build() {
            return definition.build();
        }
    }
}
