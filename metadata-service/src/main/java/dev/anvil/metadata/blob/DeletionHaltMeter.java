package dev.anvil.metadata.blob;

import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.runtime.background.BackgroundTask;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import org.springframework.context.annotation.Bean;

/** Publishes whether deletions are halted, because the drives fill up if the operator forgets to resume them. */
@RegionalComponent
final class DeletionHaltMeter {
    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final DeletionHalt halt;
    private volatile double halted = Double.NaN;

    DeletionHaltMeter(DeletionHalt halt, MeterRegistry registry) {
        this.halt = halt;
        Gauge.builder("anvil.deletions.halted", () -> halted).register(registry);
    }

    @Bean
    BackgroundTask deletionHaltMeterUpdates() {
        return BackgroundTask.every(INTERVAL, "deletion-halt-meter", this::update);
    }

    private void update() {
        halted = halt.state().getHalted() ? 1 : 0;
    }
}
