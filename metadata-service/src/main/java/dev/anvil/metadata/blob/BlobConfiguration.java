package dev.anvil.metadata.blob;

import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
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
}
