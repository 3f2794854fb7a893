package dev.anvil.gateway.event;

import dev.anvil.gateway.setting.StoredSettingCache;
import dev.anvil.gateway.setting.StoredSettingSchema;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.tls.TrustedAuthorities;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.http.HttpClient;
import java.time.Duration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(EventSettings.class)
class EventConfiguration {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    @Bean
    StoredSettingSchema<?> webhookSettingType() {
        return WebhookRegistry.TYPE;
    }

    @Bean
    WebhookRegistry webhooks(EventSettings settings, StoredSettingCache stored) {
        return new WebhookRegistry(settings.webhooks(), stored);
    }

    @Bean
    BackgroundTask events(
            EventQueue queue,
            EventSettings settings,
            WebhookRegistry webhooks,
            RegionName region,
            MeterRegistry meters) {
        HttpClient http = HttpClient.newBuilder()
                .connectTimeout(CONNECT_TIMEOUT)
                .sslContext(new TrustedAuthorities("ANVIL_EVENTS_CA", settings.ca()).context())
                .build();
        EventSender sender = new EventSender(queue, new EventRecordWriter(region), webhooks, http, meters);
        return new BackgroundTask("events", sender);
    }
}
