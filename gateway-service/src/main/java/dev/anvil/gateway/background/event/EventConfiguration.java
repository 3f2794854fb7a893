package dev.anvil.gateway.background.event;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.setting.StoredSettingCache;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.background.BackgroundTask;
import io.grpc.Channel;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(EventSettings.class)
class EventConfiguration {
    @Bean
    StoredSettingSchema<?> webhookSettingType() {
        return EventTargets.WEBHOOK_TYPE;
    }

    @Bean
    StoredSettingSchema<?> kafkaSettingType() {
        return EventTarget.Kafka.TYPE;
    }

    @Bean
    StoredSettingSchema<?> natsSettingType() {
        return EventTarget.Nats.TYPE;
    }

    @Bean
    StoredSettingSchema<?> amqpSettingType() {
        return EventTarget.Amqp.TYPE;
    }

    @Bean
    EventTargets eventTargets(EventSettings settings, StoredSettingCache stored) {
        return new EventTargets(settings.webhooks(), stored);
    }

    @Bean
    Publishers publishers(EventSettings settings, LocalAddressFilter addresses) {
        return new Publishers(settings, addresses);
    }

    @Bean
    EventSender eventSender(
            Channel metadata,
            Publishers publishers,
            EventTargets targets,
            BucketLookup buckets,
            RegionName region,
            MeterRegistry meters) {
        return new EventSender(
                metadata,
                new EventRecordWriter(region),
                targets,
                name -> buckets.find(name).map(Bucket::tenantName),
                publishers,
                meters);
    }

    @Bean
    BackgroundTask events(EventSender sender) {
        return new BackgroundTask("events", sender);
    }
}
