package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.AuditAdminGrpc;
import dev.anvil.admin.v1.BucketAdminGrpc;
import dev.anvil.admin.v1.CallIamRequest;
import dev.anvil.admin.v1.HealthAdminGrpc;
import dev.anvil.admin.v1.IamAdminGrpc;
import dev.anvil.admin.v1.ListTenantRequestsRequest;
import dev.anvil.admin.v1.NodeAdminGrpc;
import dev.anvil.admin.v1.NotificationAdminGrpc;
import dev.anvil.admin.v1.RegionAdminGrpc;
import dev.anvil.admin.v1.ReplicationAdminGrpc;
import dev.anvil.admin.v1.SettingAdminGrpc;
import dev.anvil.admin.v1.SpaceDescription;
import dev.anvil.admin.v1.TaskAdminGrpc;
import dev.anvil.admin.v1.TenantAdminGrpc;
import dev.anvil.admin.v1.TrafficAdminGrpc;
import dev.anvil.admin.v1.User;
import dev.anvil.admin.v1.UserAdminGrpc;
import dev.anvil.admin.v1.UserWithSecret;
import dev.anvil.admin.v1.VerificationAdminGrpc;
import dev.anvil.api.v1.ListRequestsResponse;
import dev.anvil.gateway.backend.cache.InvalidationListeners;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.gateway.protocol.iam.AdministratorIamExecutor;
import dev.anvil.metadata.v1.FindRequestsRequest;
import dev.anvil.model.AdminRole;
import dev.anvil.model.crypto.LossConfirmation;
import io.grpc.BindableService;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The administration API as a table: each method with its permitted callers and its operation. Most requests go to the
 * catalogue as they are. The catalogue then tells all gateways to invalidate their caches; this gateway does so before
 * it responds, so that the caller sees its change at once.
 *
 * <p>Not every gateway should expose this API to clients, so it must be enabled explicitly.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnBooleanProperty("anvil.admin-api")
class AdminServices {
    private final AdminBackendClients backends;
    private final InvalidationListeners listeners;

    AdminServices(AdminBackendClients backends, InvalidationListeners listeners) {
        this.backends = backends;
        this.listeners = listeners;
    }

    @Bean
    BindableService regionAdmin(LocalAddressFilter addresses) {
        return new AdminServiceBuilder(RegionAdminGrpc.getServiceDescriptor())
                .view(RegionAdminGrpc.getListRegionsMethod(), backends.regions()::listRegions)
                .change(RegionAdminGrpc.getCreateRegionMethod(), request -> {
                    addresses.requirePermitted(request.getEndpoint());
                    return backends.regions().createRegion(request);
                })
                .change(RegionAdminGrpc.getUpdateRegionMethod(), request -> {
                    addresses.requirePermitted(request.getEndpoint());
                    return backends.regions().updateRegion(request);
                })
                .change(RegionAdminGrpc.getDeleteRegionMethod(), backends.regions()::deleteRegion)
                .build();
    }

    @Bean
    BindableService tenantAdmin() {
        return new AdminServiceBuilder(TenantAdminGrpc.getServiceDescriptor())
                .view(TenantAdminGrpc.getListTenantsMethod(), backends.tenants()::listTenants)
                .view(TenantAdminGrpc.getGetTenantMethod(), backends.tenants()::getTenant)
                .view(TenantAdminGrpc.getGetTenantUsageMethod(), backends.usage()::getTenantUsage)
                .change(TenantAdminGrpc.getCreateTenantMethod(), backends.tenants()::createTenant)
                .change(TenantAdminGrpc.getUpdateTenantMethod(), invalidatingAll(backends.tenants()::updateTenant))
                .change(TenantAdminGrpc.getDeleteTenantMethod(), backends.tenants()::deleteTenant)
                .build();
    }

    @Bean
    BindableService userAdmin(UserAdministration users) {
        return new AdminServiceBuilder(UserAdminGrpc.getServiceDescriptor())
                .view(UserAdminGrpc.getGetCallerMethod(), _ -> users.caller())
                .view(UserAdminGrpc.getListUsersMethod(), backends.users()::listUsers)
                .view(UserAdminGrpc.getListAdministratorsMethod(), backends.users()::listAdministrators)
                .view(UserAdminGrpc.getGetUserMethod(), backends.users()::getUser)
                .view(UserAdminGrpc.getTestPolicyMethod(), users::testPolicy)
                .change(UserAdminGrpc.getCreateUserMethod(), backends.users()::createUser)
                .change(UserAdminGrpc.getUpdateUserMethod(), invalidatingUser(backends.users()::updateUser))
                // The client id of the deleted user is not known here.
                .change(UserAdminGrpc.getDeleteUserMethod(), invalidatingAll(backends.users()::deleteUser))
                .change(UserAdminGrpc.getResetSecretMethod(), invalidatingSecret(backends.users()::resetSecret))
                .change(UserAdminGrpc.getRotateSecretMethod(), invalidatingSecret(backends.users()::rotateSecret))
                // Users without an administrative role can also pass on policies that they have themselves.
                .guarded(
                        UserAdminGrpc.getGrantPolicyMethod(),
                        PolicyChangeCheck::require,
                        invalidatingUser(backends.users()::grantPolicy))
                .guarded(
                        UserAdminGrpc.getRevokePolicyMethod(),
                        PolicyChangeCheck::require,
                        invalidatingUser(backends.users()::revokePolicy))
                .build();
    }

    @Bean
    BindableService iamAdmin(
            IamAdministration iam,
            ManifestAdministration manifests,
            IdentityImporter importer,
            IdentityProviderAdministration providers) {
        return new AdminServiceBuilder(IamAdminGrpc.getServiceDescriptor())
                .guarded(IamAdminGrpc.getCallIamMethod(), AdminServices::requireRoleForAction, iam::call)
                .change(IamAdminGrpc.getCallIamBatchMethod(), manifests::callIamBatch)
                .change(IamAdminGrpc.getImportIdentityMethod(), invalidatingAll(importer::execute))
                .view(IamAdminGrpc.getListIdentityProvidersMethod(), providers::list)
                .change(IamAdminGrpc.getCreateIdentityProviderMethod(), providers::create)
                .change(IamAdminGrpc.getDeleteIdentityProviderMethod(), providers::delete)
                .build();
    }

    @Bean
    BindableService bucketAdmin(BucketAdministration buckets, ManifestAdministration manifests) {
        return new AdminServiceBuilder(BucketAdminGrpc.getServiceDescriptor())
                .view(BucketAdminGrpc.getListBucketsMethod(), backends.buckets()::listAllBuckets)
                .view(BucketAdminGrpc.getGetBucketMethod(), backends.buckets()::lookUpBucket)
                .view(BucketAdminGrpc.getGetBucketUsageMethod(), backends.usage()::getBucketUsage)
                .change(BucketAdminGrpc.getCreateBucketMethod(), buckets::create)
                .change(BucketAdminGrpc.getUpdateBucketMethod(), buckets::update)
                .change(BucketAdminGrpc.getConfigureBucketMethod(), manifests::configureBucket)
                .change(BucketAdminGrpc.getSetBucketPublicAccessMethod(), buckets::setPublicAccess)
                .change(BucketAdminGrpc.getDeleteBucketPolicyMethod(), buckets::deletePolicy)
                .change(BucketAdminGrpc.getDeleteBucketMethod(), buckets::delete)
                .build();
    }

    @Bean
    BindableService replicationAdmin(ReplicationAdministration replications) {
        return new AdminServiceBuilder(ReplicationAdminGrpc.getServiceDescriptor())
                .view(ReplicationAdminGrpc.getListReplicationsMethod(), backends.replications()::listReplications)
                .change(ReplicationAdminGrpc.getPutReplicationMethod(), replications::put)
                .change(ReplicationAdminGrpc.getDeleteReplicationMethod(), backends.replications()::deleteReplication)
                .view(
                        ReplicationAdminGrpc.getListReplicationTargetsMethod(),
                        backends.replications()::listReplicationTargets)
                .change(ReplicationAdminGrpc.getPutReplicationTargetMethod(), replications::putTarget)
                .change(
                        ReplicationAdminGrpc.getDeleteReplicationTargetMethod(),
                        backends.replications()::deleteReplicationTarget)
                .build();
    }

    @Bean
    BindableService settingAdmin(SettingAdministration settings) {
        return new AdminServiceBuilder(SettingAdminGrpc.getServiceDescriptor())
                .view(SettingAdminGrpc.getListSettingsMethod(), settings::list)
                .change(SettingAdminGrpc.getPutSettingMethod(), settings::put)
                .change(SettingAdminGrpc.getDeleteSettingMethod(), settings::delete)
                .view(SettingAdminGrpc.getListEncryptionKeysMethod(), backends.keys()::listEncryptionKeys)
                .change(SettingAdminGrpc.getReencryptSecretsMethod(), backends.keys()::reencryptSecrets)
                .build();
    }

    @Bean
    BindableService notificationAdmin() {
        return new AdminServiceBuilder(NotificationAdminGrpc.getServiceDescriptor())
                .view(NotificationAdminGrpc.getListEventTargetsMethod(), backends.subscriptions()::listEventTargets)
                .view(NotificationAdminGrpc.getListRefusedEventsMethod(), backends.subscriptions()::listRefusedEvents)
                .change(NotificationAdminGrpc.getResendEventsMethod(), backends.subscriptions()::resendEvents)
                .build();
    }

    @Bean
    BindableService taskAdmin(LockedDataGuard lockedData) {
        return new AdminServiceBuilder(TaskAdminGrpc.getServiceDescriptor())
                .view(TaskAdminGrpc.getListTasksMethod(), backends.tasks()::listTasks)
                .view(TaskAdminGrpc.getCountTasksMethod(), backends.tasks()::countTasks)
                .view(TaskAdminGrpc.getGetTaskMethod(), backends.tasks()::getTask)
                .change(TaskAdminGrpc.getRetryTaskMethod(), backends.tasks()::retryTask)
                .change(TaskAdminGrpc.getCancelTaskMethod(), backends.tasks()::cancelTask)
                .view(TaskAdminGrpc.getGetSweepStateMethod(), backends.blobs()::getSweepState)
                .change(TaskAdminGrpc.getResumeSweepMethod(), request -> {
                    lockedData.requireConfirmation(
                            request.getLossConfirmation(), LossConfirmation.SWEEP, "anvil admin sweep resume");
                    return backends.blobs().resumeSweep(request);
                })
                .view(TaskAdminGrpc.getGetRebalancingMethod(), backends.rebalancing()::getRebalancing)
                .change(TaskAdminGrpc.getPauseRebalancingMethod(), backends.rebalancing()::pauseRebalancing)
                .build();
    }

    @Bean
    BindableService healthAdmin(HealthAdministration health, Supplier<SpaceDescription> space) {
        return new AdminServiceBuilder(HealthAdminGrpc.getServiceDescriptor())
                .view(HealthAdminGrpc.getGetRedundancyMethod(), _ -> health.redundancy())
                .view(HealthAdminGrpc.getGetSpaceMethod(), _ -> space.get())
                .view(HealthAdminGrpc.getListFindingsMethod(), _ -> health.findings())
                .change(HealthAdminGrpc.getTestAlertsMethod(), health::testAlerts)
                .build();
    }

    @Bean
    BindableService nodeAdmin(
            DrainAdministration drains, DriveAdministration drives, InvitationAdministration invitations) {
        return new AdminServiceBuilder(NodeAdminGrpc.getServiceDescriptor())
                .view(
                        NodeAdminGrpc.getGetClusterViewMethod(),
                        request -> backends.membership().getView(request))
                .view(NodeAdminGrpc.getCountNodeShardsMethod(), request -> drains.countShards(request.getNodeId()))
                .view(NodeAdminGrpc.getGetDrainPreviewMethod(), drains::preview)
                .view(NodeAdminGrpc.getGetRemovalPreviewMethod(), drains::previewRemoval)
                .view(NodeAdminGrpc.getListLostDrivesMethod(), _ -> drains.lostDrives())
                .change(NodeAdminGrpc.getSetNodeStateMethod(), drains::setState)
                .change(NodeAdminGrpc.getSetMaintenanceMethod(), drains::setMaintenance)
                .change(NodeAdminGrpc.getInviteNodeMethod(), _ -> invitations.invite())
                .change(NodeAdminGrpc.getAddDriveMethod(), drives::add)
                .change(NodeAdminGrpc.getReleaseDriveMethod(), drives::release)
                .build();
    }

    @Bean
    BindableService verificationAdmin(Verification verification) {
        ScanLimiter reads = new ScanLimiter();
        return new AdminServiceBuilder(VerificationAdminGrpc.getServiceDescriptor())
                .view(VerificationAdminGrpc.getVerifyBlobsMethod(), verification::verifyBlobs)
                .view(
                        VerificationAdminGrpc.getVerifyContentsMethod(),
                        request ->
                                reads.run(ApiCaller.current().adminRole(), () -> verification.verifyContents(request)))
                .view(VerificationAdminGrpc.getFindObjectsOfBlobsMethod(), backends.blobs()::findObjectsOfBlobs)
                .view(VerificationAdminGrpc.getVerifyDriveMethod(), verification::verifyDrive)
                .build();
    }

    @Bean
    BindableService auditAdmin() {
        return new AdminServiceBuilder(AuditAdminGrpc.getServiceDescriptor())
                .view(AuditAdminGrpc.getListAuditMethod(), backends.audit()::listAudit)
                .build();
    }

    @Bean
    BindableService trafficAdmin() {
        return new AdminServiceBuilder(TrafficAdminGrpc.getServiceDescriptor())
                .view(TrafficAdminGrpc.getGetTrafficMethod(), backends.traffic()::getTraffic)
                .view(TrafficAdminGrpc.getListRequestsMethod(), this::listRequests)
                .build();
    }

    private ListRequestsResponse listRequests(ListTenantRequestsRequest request) {
        var query = FindRequestsRequest.newBuilder().setFilter(request.getFilter());
        if (!request.getTenant().isEmpty()) {
            query.setTenantId(backends.tenant(request.getTenant()).getTenantId());
        }
        return backends.traffic().findRequests(query.build());
    }

    private static void requireRoleForAction(ApiCaller caller, CallIamRequest request) {
        boolean changes = AdministratorIamExecutor.isChange(request.getAction());
        caller.requireRole(changes ? AdminRole.SUPER_ADMIN : AdminRole.READ_ONLY_VIEWER);
    }

    private <Q, A> Function<Q, A> invalidatingAll(Function<Q, A> change) {
        return change.andThen(response -> {
            listeners.everythingChanged();
            return response;
        });
    }

    private <Q> Function<Q, User> invalidatingUser(Function<Q, User> change) {
        return change.andThen(user -> {
            listeners.credentialChanged(user.getClientId());
            return user;
        });
    }

    private <Q> Function<Q, UserWithSecret> invalidatingSecret(Function<Q, UserWithSecret> change) {
        return change.andThen(secret -> {
            listeners.credentialChanged(secret.getUser().getClientId());
            return secret;
        });
    }
}
