package dev.anvil.gc.lease;

import java.time.Duration;
import java.time.Instant;

/**
 * Computes the retry delay of a task in proportion to its age. Needs no counter, so all workers compute the same delay.
 */
public record RetryDelay(Duration min, Duration max) {
    public static final RetryDelay FOR_DRIVES = new RetryDelay(Duration.ofSeconds(5), Duration.ofMinutes(15));

    private static final int FRACTION = 4;

    public Duration delayFor(Task task, Instant now) {
        return delayAfter(Duration.between(task.created(), now));
    }

    public Duration delayAfter(Duration age) {
        Duration delay = age.dividedBy(FRACTION);
        if (delay.compareTo(min) < 0) {
            return min;
        }
        return delay.compareTo(max) > 0 ? max : delay;
    }
}
