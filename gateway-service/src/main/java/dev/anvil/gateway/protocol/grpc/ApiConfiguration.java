package dev.anvil.gateway.protocol.grpc;

import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.gateway.backend.cache.InvalidationListeners;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.setting.StoredSettingCache;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import dev.anvil.gateway.background.alert.AlertSender;
import dev.anvil.gateway.background.finding.FindingCollector;
import dev.anvil.gateway.background.redundancy.RedundancyReporter;
import dev.anvil.gateway.background.replication.TargetBucketPreparer;
import dev.anvil.gateway.operation.body.BodyBufferPool;
import dev.anvil.gateway.operation.bucket.StaleBucketRetry;
import dev.anvil.gateway.operation.object.MultipartPut;
import dev.anvil.gateway.operation.object.ObjectCopy;
import dev.anvil.gateway.operation.object.ObjectDelete;
import dev.anvil.gateway.operation.object.ObjectGet;
import dev.anvil.gateway.operation.object.ObjectPut;
import dev.anvil.gateway.protocol.iam.AdministratorIamExecutor;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.GrpcCallSizeLimits;
import dev.anvil.gateway.security.identityprovider.ProviderDiagnostics;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.credential.ClientFacingGrpcServices;
import dev.anvil.runtime.credential.LiveSecrets;
import dev.anvil.runtime.membership.MembershipLink;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyServerBuilder;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.grpc.server.ServerBuilderCustomizer;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(AccessTokenSettings.class)
class ApiConfiguration {
    @Bean
    ClientFacingGrpcServices publicServices() {
        return new ClientFacingGrpcServices(PublicGrpcServices.WITHOUT_CLUSTER_SECRET);
    }

    @Bean
    GrpcCallSizeLimits grpcCallSizeLimits() {
        return PublicGrpcServices::maxBytes;
    }

    @Bean
    AccessTokenCodec accessTokens(
            AccessTokenSettings settings, ObjectProvider<LiveSecrets> secrets, InstantSource clock) {
        return new AccessTokenCodec(
                LiveSecrets.keys(secrets, LiveSecrets::tokens, AccessTokenSigningKey::of, settings.keys()), clock);
    }

    @Bean
    ServerBuilderCustomizer<NettyServerBuilder> uploadRateTracerCustomizer() {
        return builder -> builder.addStreamTracerFactory(SlowUploadStreamTracer.FACTORY);
    }

    @Bean(destroyMethod = "close")
    AdminBackendClients adminBackends(
            ManagedChannel metadataChannel, MembershipLink membership, ServiceChannelFactory channels) {
        return new AdminBackendClients(metadataChannel, membership::connectedTo, channels::open);
    }

    @Bean
    StorageNodeClients storageNodeClients(MembershipLink membership, ServiceChannelFactory channels) {
        return new StorageNodeClients(membership::current, channels::open);
    }

    /** Not every gateway should expose the administration API to clients, so it must be enabled explicitly. */
    @Bean
    @ConditionalOnBooleanProperty("anvil.admin-api")
    AdminGrpcService adminGrpcService(
            AdminBackendClients backends,
            LockedDataGuard lockedData,
            StorageNodeClients storageNodes,
            InvalidationListeners listeners,
            PolicyExplainer policies,
            AdministratorIamExecutor administratorIam,
            TenantIamClient iam,
            IdentityImporter importer,
            ManifestAdministration manifests,
            ProviderDiagnostics diagnostics,
            FindingCollector findings,
            AlertSender alerts,
            List<StoredSettingSchema<?>> settingTypes,
            StoredSettingCache storedSettings,
            LocalAddressFilter addresses,
            ObjectProvider<NodeInviter> inviter,
            RedundancyReporter redundancy,
            TargetBucketPreparer targetBuckets) {

        return new AdminGrpcService(
                backends,
                lockedData,
                storageNodes,
                listeners,
                policies,
                administratorIam::execute,
                new IdentityProviderAdministration(iam, diagnostics),
                importer,
                new AlertAdministration(findings::collect, alerts::test),
                manifests,
                new SettingAdministration(settingTypes, storedSettings, addresses),
                addresses,
                Optional.ofNullable(inviter.getIfAvailable()),
                redundancy::report,
                targetBuckets::prepare);
    }

    @Bean
    BindableService objectGrpcService(
            AuthorizingBucketLookup buckets,
            ObjectPut puts,
            ObjectGet gets,
            ObjectCopy copies,
            ObjectDelete deletes,
            MultipartPut multipart,
            ObjectCatalogue objects,
            UploadCatalogue uploads,
            StaleBucketRetry retry,
            BodyBufferPool buffers,
            Admission admission) {
        ObjectGrpcService service = new ObjectGrpcService(
                buckets, puts, gets, copies, deletes, multipart, objects, uploads, retry, buffers, admission);
        return () -> PutObjectRequestMarshaller.in(service.bindService());
    }
}
