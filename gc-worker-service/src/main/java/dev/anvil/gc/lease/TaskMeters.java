package dev.anvil.gc.lease;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * Metrics of tasks: outcomes and durations by type, and the age at completion. For batches the duration is that of the
 * whole batch.
 */
final class TaskMeters {
    private final MeterRegistry registry;

    TaskMeters(MeterRegistry registry) {
        this.registry = registry;
    }

    void running(Supplier<Number> count) {
        Gauge.builder("anvil.tasks.running", count).register(registry);
    }

    void ended(Task task, String outcome, Duration took, Instant now) {
        String type = task.type().name().toLowerCase(Locale.ROOT);
        Timer.builder("anvil.tasks")
                .tag("type", type)
                .tag("outcome", outcome)
                .register(registry)
                .record(took);
        if (outcome.equals("done")) {
            // A timer adds up nanoseconds in a long, which the ages in a busy queue would overflow within days.
            DistributionSummary.builder("anvil.tasks.age")
                    .baseUnit("seconds")
                    .tag("type", type)
                    .register(registry)
                    .record(Duration.between(task.created(), now).abs().toMillis() / 1000.0);
        }
    }
}
