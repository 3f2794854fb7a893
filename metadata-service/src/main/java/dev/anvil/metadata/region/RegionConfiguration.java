package dev.anvil.metadata.region;

import dev.anvil.model.RegionName;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(OwnRegionSettings.class)
class RegionConfiguration {
    /** The region of this process. */
    @Bean
    RegionName ownRegion(OwnRegionSettings settings) {
        return settings.name();
    }
}
