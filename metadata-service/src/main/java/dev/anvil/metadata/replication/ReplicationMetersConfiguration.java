package dev.anvil.metadata.replication;

import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.runtime.background.BackgroundTask;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class ReplicationMetersConfiguration {
    private static final Duration METERS_PAUSE = Duration.ofSeconds(15);

    @Bean
    @ConditionalOnRegionalDatabase
    BackgroundTask replicationMeters(UnreplicatedVersions versions, MeterRegistry registry) {
        return BackgroundTask.every(
                METERS_PAUSE, "replication-meters", new ReplicationMeters(versions, registry)::update);
    }
}
