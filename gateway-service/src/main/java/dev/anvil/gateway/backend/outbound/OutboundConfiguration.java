package dev.anvil.gateway.backend.outbound;

import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(OutboundSettings.class)
class OutboundConfiguration {
    @Bean
    LocalAddressFilter localAddressFilter(OutboundSettings settings) {
        return LocalAddressFilter.allowing(settings.allowedLocalHosts(), SystemDefaultDnsResolver.INSTANCE);
    }
}
