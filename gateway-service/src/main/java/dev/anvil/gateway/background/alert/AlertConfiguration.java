package dev.anvil.gateway.background.alert;

import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.time.Duration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(AlertSettings.class)
class AlertConfiguration {
    @Bean
    StoredSettingSchema<?> alertSettingType() {
        return AlertReceiver.TYPE;
    }

    @Bean
    AlertTransport alertTransport(AlertSettings settings, LocalAddressFilter addresses) {
        return new AlertTransport(
                new TrustedAuthorities("ANVIL_ALERT_CA", settings.ca()), addresses, Duration.ofSeconds(20));
    }
}
