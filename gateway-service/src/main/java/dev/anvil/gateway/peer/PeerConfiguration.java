package dev.anvil.gateway.peer;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.catalogue.peer.CatalogueStampCache;
import dev.anvil.catalogue.peer.GrpcObjectCatalogue;
import dev.anvil.catalogue.peer.GrpcUploadCatalogue;
import dev.anvil.gateway.catalogue.BucketCatalogue;
import dev.anvil.gateway.catalogue.CatalogueChangeListener;
import dev.anvil.gateway.catalogue.CatalogueChangeListeners;
import dev.anvil.gateway.catalogue.CredentialSource;
import dev.anvil.gateway.catalogue.RegionDirectory;
import dev.anvil.gateway.sharedcache.SharedCache;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.membership.MembershipLink;
import io.grpc.ManagedChannel;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(MetadataSettings.class)
@Import({
    GrpcObjectCatalogue.class,
    GrpcUploadCatalogue.class,
    GrpcTenantSource.class,
    GrpcAccountOidcProviderSource.class,
    GrpcIdentityCatalogue.class,
    GrpcRoleSource.class,
    GrpcUsageSource.class,
    GrpcBlobPins.class,
    GrpcReplicationQueue.class,
    GrpcEventQueue.class,
    GrpcSettingSource.class,
    GrpcShardDamageReporter.class,
    GrpcCatalogueAvailability.class,
    CatalogueStampCache.class,
    CatalogueChangeListeners.class
})
class PeerConfiguration {
    @Bean(destroyMethod = "shutdownNow")
    ManagedChannel metadataChannel(ServiceChannelFactory channels, MetadataSettings settings) {
        return channels.open(settings.metadata());
    }

    @Bean
    BucketCatalogue bucketCatalogue(ManagedChannel metadataChannel, ObjectProvider<SharedCache> sharedCache) {
        return new GrpcBucketCatalogue(metadataChannel, sharedCache.getIfAvailable(() -> SharedCache.NONE));
    }

    @Bean
    CredentialSource credentialSource(ManagedChannel metadataChannel, ObjectProvider<SharedCache> sharedCache) {
        return new GrpcCredentialSource(metadataChannel, sharedCache.getIfAvailable(() -> SharedCache.NONE));
    }

    @Bean
    RegionDirectory regionDirectory(ManagedChannel metadataChannel) {
        return new GrpcRegionDirectory(metadataChannel, Ticker.systemTicker());
    }

    @Bean
    BackgroundTask catalogueAvailabilityCheck(GrpcCatalogueAvailability availability) {
        return new BackgroundTask("catalogue-availability", availability::check);
    }

    @Bean
    BackgroundTask catalogueStampRefresh(CatalogueStampCache stamp) {
        return BackgroundTask.every(Duration.ofMinutes(1), "catalogue-stamp", stamp::refresh);
    }

    @Bean
    BackgroundTask changeFeed(ManagedChannel metadataChannel, List<CatalogueChangeListener> listeners) {
        return new BackgroundTask("change-feed", new ChangeFeedWatcher(metadataChannel, listeners)::watch);
    }

    @Bean
    BackgroundTask shardDamageReports(GrpcShardDamageReporter reporter) {
        return new BackgroundTask("shard-damage-reports", reporter::sendNextReport);
    }

    @Bean
    BackgroundTask trafficReports(
            ManagedChannel metadataChannel, MeterRegistry meters, MembershipLink membership, InstantSource clock) {
        TrafficReporter reporter =
                new TrafficReporter(metadataChannel, new MicrometerTrafficReader(meters), membership::current, clock);
        return new BackgroundTask("traffic-reports", () -> {
            reporter.report();
            return reporter.untilNextSample();
        });
    }
}
