package dev.anvil.gateway.setting;

import com.github.benmanes.caffeine.cache.Ticker;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class SettingConfiguration {
    @Bean
    StoredSettings storedSettings(SettingSource source) {
        return new StoredSettings(source, Ticker.systemTicker());
    }
}
