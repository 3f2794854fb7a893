package dev.anvil.metadata.task;

import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the task queue and the relay.
 *
 * @param maxAttempts the number of attempts after which a task becomes a dead letter
 * @param firstRetry the delay after the first failure; it doubles with each further failure
 * @param longestRetry the maximum delay
 * @param relayBatch the number of outbox rows that are copied at once
 * @param relayPoll the shortest polling interval of the relay
 */
@ConfigurationProperties("anvil.tasks")
record TaskSettings(
        @DefaultValue("16") int maxAttempts,
        @DefaultValue("2s") Duration firstRetry,
        @DefaultValue("15m") Duration longestRetry,
        @DefaultValue("500") int relayBatch,
        @DefaultValue("250ms") Duration relayPoll) {
    private static final int MAX_RELAY_BATCH = 10_000;

    TaskSettings {
        if (maxAttempts < 1 || relayBatch < 1 || relayBatch > MAX_RELAY_BATCH || !relayPoll.isPositive()) {
            throw new IllegalArgumentException("anvil.tasks: max-attempts must be at least 1, relay-batch from 1 to "
                    + MAX_RELAY_BATCH + ", relay-poll longer than 0");
        }
        if (firstRetry.toMillis() < 1 || longestRetry.compareTo(firstRetry) < 0) {
            throw new IllegalArgumentException("anvil.tasks: first-retry must be from 1ms to longest-retry");
        }
    }

    /** A delay is from half to all of its full length, so that tasks that failed together are not repeated together. */
    IntervalFunction backoff() {
        long mean = Math.ceilDiv(firstRetry.toMillis() * 3, 4);
        return IntervalFunction.ofExponentialRandomBackoff(mean, 2, 1.0 / 3, longestRetry.toMillis());
    }
}
