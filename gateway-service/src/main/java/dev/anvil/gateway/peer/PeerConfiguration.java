package dev.anvil.gateway.peer;

import dev.anvil.catalogue.peer.GrpcObjectCatalogue;
import dev.anvil.catalogue.peer.GrpcUploadCatalogue;
import dev.anvil.catalogue.peer.StampCache;
import dev.anvil.gateway.backend.cache.InvalidationListeners;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import io.grpc.ManagedChannel;
import java.time.Duration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(MetadataSettings.class)
@Import({GrpcObjectCatalogue.class, GrpcUploadCatalogue.class, StampCache.class, InvalidationListeners.class})
class PeerConfiguration {
    @Bean(destroyMethod = "shutdownNow")
    ManagedChannel metadataChannel(ServiceChannelFactory channels, MetadataSettings settings) {
        return channels.open(settings.metadata());
    }

    @Bean
    BackgroundTask catalogueStampRefresh(StampCache stamp) {
        return BackgroundTask.every(Duration.ofMinutes(1), "catalogue-stamp", stamp::refresh);
    }
}
