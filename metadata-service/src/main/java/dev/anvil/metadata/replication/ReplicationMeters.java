package dev.anvil.metadata.replication;

import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.runtime.background.BackgroundTask;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import org.springframework.context.annotation.Bean;

/** The delay of the replication, from the last update. */
@RegionalComponent
final class ReplicationMeters {
    private final VersionReplicationQueue versions;
    private volatile Duration delay = Duration.ZERO;

    ReplicationMeters(VersionReplicationQueue versions, MeterRegistry registry) {
        this.versions = versions;
        Gauge.builder("anvil.replication.lag", () -> delay.toMillis() / 1000.0)
                .baseUnit("seconds")
                .register(registry);
    }

    void update() {
        delay = versions.longestDelay();
    }

    @Bean
    BackgroundTask replicationMeterUpdates() {
        return BackgroundTask.every(Duration.ofSeconds(15), "replication-meters", this::update);
    }
}
