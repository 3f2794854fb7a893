package dev.anvil.gateway.background.event;

import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.setting.StoredSettingCache;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.background.BackgroundTask;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(EventSettings.class)
class EventConfiguration {
    @Bean
    StoredSettingSchema<?> webhookSettingType() {
        return WebhookRegistry.TYPE;
    }

    @Bean
    WebhookRegistry webhooks(EventSettings settings, StoredSettingCache stored) {
        return new WebhookRegistry(settings.webhooks(), stored);
    }

    @Bean
    WebhookClient webhookClient(EventSettings settings, LocalAddressFilter addresses) {
        return new WebhookClient(settings, addresses);
    }

    @Bean
    BackgroundTask events(
            EventQueue queue, WebhookClient client, WebhookRegistry webhooks, RegionName region, MeterRegistry meters) {
        EventSender sender = new EventSender(queue, new EventRecordWriter(region), webhooks, client, meters);
        return new BackgroundTask("events", sender);
    }
}
