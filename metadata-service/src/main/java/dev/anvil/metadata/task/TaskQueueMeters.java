package dev.anvil.metadata.task;

import dev.anvil.admin.v1.TaskCount;
import dev.anvil.model.task.TaskType;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

/**
 * Publishes the number of tasks in the queue and of entries in the region's outbox. All replicas
 * report the same totals, so dashboards must use the maximum and not the sum.
 */
final class TaskQueueMeters {
    private static final Logger LOG = LoggerFactory.getLogger(TaskQueueMeters.class);

    private final TaskQueue queue;
    private final InstantSource clock;
    private final MultiGauge counts;
    private final MultiGauge ages;
    private volatile double outbox;

    TaskQueueMeters(TaskQueue queue, InstantSource clock, MeterRegistry registry) {
        this.queue = queue;
        this.clock = clock;
        this.counts = MultiGauge.builder("anvil.tasks.queued").register(registry);
        this.ages =
                MultiGauge.builder("anvil.tasks.overdue").baseUnit("seconds").register(registry);
        Gauge.builder("anvil.outbox.entries", () -> outbox).register(registry);
    }

    /**
     * Each count comes from its own database. If one is unreachable, the other is still published, and the old value is
     * removed.
     */
    void update() {
        outbox = countOrElse("outbox", () -> (double) queue.countOutbox(), Double.NaN);
        Map<TaskCount, Instant> tasks = countOrElse("task queue", queue::count, Map.of());
        counts.register(
                tasks.keySet().stream()
                        .map(count -> MultiGauge.Row.of(tags(count), count.getCount()))
                        .toList(),
                true);
        ages.register(
                tasks.entrySet().stream()
                        .map(count -> MultiGauge.Row.of(tags(count.getKey()), overdueSeconds(count.getValue())))
                        .toList(),
                true);
    }

    private static <T> T countOrElse(String what, Supplier<T> count, T fallback) {
        try {
            return count.get();
        } catch (DataAccessException | TransactionException e) {
            LOG.debug("Cannot count the {}", what, e);
            return fallback;
        }
    }

    private long overdueSeconds(Instant due) {
        return Math.max(0, Duration.between(due, clock.instant()).toSeconds());
    }

    private static Tags tags(TaskCount count) {
        String type = TaskType.ofNumber(count.getTypeValue()).name();
        String state = TaskRows.storedName(count.getState());
        return Tags.of("type", type.toLowerCase(Locale.ROOT), "state", state.toLowerCase(Locale.ROOT));
    }
}
