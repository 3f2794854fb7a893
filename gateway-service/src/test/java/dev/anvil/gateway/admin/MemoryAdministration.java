package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.SpaceDescription;
import dev.anvil.catalogue.ExpectedCatalogue;
import dev.anvil.catalogue.peer.StampCache;
import dev.anvil.gateway.backend.cache.CredentialLookup;
import dev.anvil.gateway.backend.cache.InvalidationListeners;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.MemoryMetadata;
import dev.anvil.gateway.peer.RegisteredMembership;
import dev.anvil.gateway.protocol.iam.PolicySimulator;
import dev.anvil.gateway.protocol.s3.bucket.BucketSettingsCheck;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.identityprovider.IdentityProviderStatus;
import dev.anvil.gateway.security.identityprovider.ProviderDiagnostics;
import dev.anvil.model.RegionName;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.membership.ClusterView;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.ServerServiceDefinition;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;

/** The administration services of a gateway in memory, which has no membership and no storage nodes. */
public final class MemoryAdministration {
    private MemoryAdministration() {}

    static AdminBackendClients backends(ManagedChannel metadata) {
        return new AdminBackendClients(metadata, new RegisteredMembership(Optional::empty, _ -> metadata));
    }

    public static List<ServerServiceDefinition> services(
            MemoryGateway gateway,
            ManagedChannel metadata,
            CredentialLookup credentials,
            IdentityCatalogue identities) {
        AdminBackendClients backends = backends(metadata);
        var listeners = new InvalidationListeners(List.of());
        var addresses = LocalAddressFilter.allowing(Set.of(), SystemDefaultDnsResolver.INSTANCE);
        var lockedData = new LockedDataGuard(backends, ClusterSecret.of("the secret of the cluster"), gateway.clock);
        var storageNodes = new StorageNodeClients(_ -> metadata);
        var invitations = new InvitationAdministration(backends, Optional.empty());
        var iam = new TenantIamClient(identities);
        var simulator = new PolicySimulator(gateway.part(Authorizer.class), gateway.buckets, gateway.clock);
        var explainer = new PolicyExplainer(credentials, MemoryGateway.accessKeys(credentials), simulator);
        var manifests = new ManifestAdministration(
                backends,
                gateway.buckets,
                gateway.part(BucketSettingsCheck.class),
                listeners,
                lockedData,
                RegionName.DEFAULT,
                gateway.clock);
        var hook =
                new StoredSettingSchema<>("hook", false, "", List.of("url", "issuer"), Set.of(), StoredSetting::name);
        Supplier<RedundancyReport> redundancy = () -> RedundancyReport.unknown(null, "No drive is available.");

        AdminServices services = new AdminServices(backends, listeners);
        return Stream.of(
                        services.regionAdmin(addresses),
                        services.tenantAdmin(),
                        services.userAdmin(new UserAdministration(backends, explainer, invitations)),
                        services.iamAdmin(
                                new IamAdministration(
                                        backends, (_, account, action, _) -> account.name() + " " + action),
                                manifests,
                                new IdentityImporter(backends, iam, identities),
                                new IdentityProviderAdministration(backends, iam, new NoReports())),
                        services.bucketAdmin(new BucketAdministration(backends, listeners), manifests),
                        services.replicationAdmin(
                                new ReplicationAdministration(backends, addresses, (target, _) -> target)),
                        services.settingAdmin(new SettingAdministration(
                                backends, List.of(hook), MemoryMetadata.settings(List::of, () -> 0), addresses)),
                        services.notificationAdmin(),
                        services.taskAdmin(lockedData),
                        services.healthAdmin(
                                new HealthAdministration(redundancy, List::of, (_, _) -> List.of()),
                                SpaceDescription::getDefaultInstance),
                        services.nodeAdmin(
                                new DrainAdministration(backends, lockedData, redundancy),
                                new DriveAdministration(backends, storageNodes, lockedData, redundancy),
                                invitations),
                        services.verificationAdmin(new Verification(
                                metadata,
                                new StampCache(metadata, new ExpectedCatalogue(), gateway.clock),
                                () -> ClusterView.EMPTY,
                                _ -> metadata,
                                gateway.clock)),
                        services.auditAdmin(),
                        services.trafficAdmin())
                .map(BindableService::bindService)
                .toList();
    }

    /** Reports the names of providers only. */
    private static final class NoReports implements ProviderDiagnostics {
        @Override
        public List<IdentityProviderStatus> checkSignInProviders() {
            return List.of();
        }

        @Override
        public List<IdentityProviderStatus> checkAccountProviders(Collection<String> arns) {
            return arns.stream()
                    .map(arn -> new IdentityProviderStatus(arn, "", List.of(), List.of(), List.of()))
                    .toList();
        }
    }
}
