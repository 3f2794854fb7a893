package dev.anvil.metadata.blob;

import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@ConditionalOnRegionalDatabase
@EnableConfigurationProperties(ShardDeletionSafetySettings.class)
class BlobConfiguration {
    @Bean
    BlobSqlParameters blobSqlParameters(ShardDeletionSafetySettings settings) {
        settings.validate();
        return new BlobSqlParameters(settings);
    }
}
