package dev.anvil.metadata.blob;

import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.RegionalDatabase;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@ConditionalOnRegionalDatabase
@EnableConfigurationProperties(ShardAgeSettings.class)
class BlobConfiguration {
    @Bean
    BlobSqlParameters blobSqlParameters(ShardAgeSettings settings) {
        settings.validate();
        return new BlobSqlParameters(settings);
    }

    @Bean
    Blobs blobs(RegionalDatabase database, ShardAgeSettings settings) {
        return new Blobs(database, settings);
    }

    @Bean
    RebalancingPasses rebalancingPasses(RegionalDatabase database) {
        return new RebalancingPasses(database);
    }
}
