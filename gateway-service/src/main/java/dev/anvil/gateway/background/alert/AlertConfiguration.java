package dev.anvil.gateway.background.alert;

import dev.anvil.gateway.backend.cluster.GatewayAnnouncementSource;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.tls.TrustedAuthorities;
import io.grpc.Channel;
import java.time.Duration;
import java.util.function.Supplier;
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

    @Bean
    AlertLeases alertLeases(Channel metadata, Supplier<ClusterView> cluster, GatewayAnnouncementSource gateway) {
        return new AlertLeases(metadata, cluster, gateway.nodeId());
    }
}
