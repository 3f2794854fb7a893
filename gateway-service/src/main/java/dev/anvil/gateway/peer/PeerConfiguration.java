package dev.anvil.gateway.peer;

import dev.anvil.catalogue.peer.CatalogueIdAndEpochCache;
import dev.anvil.catalogue.peer.GrpcObjectCatalogue;
import dev.anvil.catalogue.peer.GrpcUploadCatalogue;
import dev.anvil.gateway.backend.cache.CatalogueChangeListeners;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import io.grpc.ManagedChannel;
import java.time.Duration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(MetadataServiceAddressSettings.class)
@Import({
    GrpcObjectCatalogue.class,
    GrpcUploadCatalogue.class,
    CatalogueIdAndEpochCache.class,
    CatalogueChangeListeners.class
})
class PeerConfiguration {
    @Bean(destroyMethod = "shutdownNow")
    ManagedChannel metadataChannel(ServiceChannelFactory channels, MetadataServiceAddressSettings settings) {
        return channels.open(settings.metadata());
    }

    @Bean
    BackgroundTask catalogueStampRefresh(CatalogueIdAndEpochCache stamp) {
        return BackgroundTask.every(Duration.ofMinutes(1), "catalogue-stamp", stamp::refresh);
    }
}
