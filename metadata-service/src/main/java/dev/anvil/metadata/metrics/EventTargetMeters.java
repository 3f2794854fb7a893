package dev.anvil.metadata.metrics;

import dev.anvil.admin.v1.EventTargetStatus;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.feed.SubscriptionStore;
import dev.anvil.runtime.background.BackgroundTask;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.springframework.context.annotation.Bean;

/** Gauges of how far the targets of notifications are behind, from the last update. */
@RegionalComponent
final class EventTargetMeters {
    private static final Duration PAUSE = Duration.ofSeconds(15);

    private final SubscriptionStore subscriptions;
    private final Map<MultiGauge, ToLongFunction<EventTargetStatus>> gauges;

    EventTargetMeters(SubscriptionStore subscriptions, MeterRegistry registry) {
        this.subscriptions = subscriptions;
        this.gauges = Map.of(
                MultiGauge.builder("anvil.events.lag").baseUnit("seconds").register(registry),
                EventTargetStatus::getLagSeconds,
                MultiGauge.builder("anvil.events.waiting").register(registry),
                EventTargetStatus::getWaiting,
                MultiGauge.builder("anvil.events.refused").register(registry),
                EventTargetStatus::getRefused,
                MultiGauge.builder("anvil.events.expired").register(registry),
                EventTargetStatus::getExpired);
    }

    private void update() {
        List<EventTargetStatus> targets = subscriptions.targets();
        gauges.forEach((gauge, value) -> gauge.register(
                targets.stream()
                        .map(status ->
                                MultiGauge.Row.of(Tags.of("target", status.getTarget()), value.applyAsLong(status)))
                        .toList(),
                true));
    }

    @Bean
    BackgroundTask eventMeterUpdates() {
        return BackgroundTask.every(PAUSE, "event-meters", this::update);
    }
}
