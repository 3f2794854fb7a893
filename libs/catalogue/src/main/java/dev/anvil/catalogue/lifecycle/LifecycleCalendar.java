package dev.anvil.catalogue.lifecycle;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Computes when a lifecycle action is due: a number of days later, rounded up to the next midnight (UTC), as in S3.
 * Tests use shorter days without rounding.
 */
public record LifecycleCalendar(Duration day) {
    public static final LifecycleCalendar DEFAULT = new LifecycleCalendar(Duration.ofDays(1));

    public LifecycleCalendar {
        if (!day.isPositive()) {
            throw new IllegalArgumentException("the length of a day must be positive, not " + day);
        }
    }

    public Instant due(Instant from, int days) {
        Instant later = from.plus(day.multipliedBy(days));
        if (!day.equals(DEFAULT.day)) {
            return later;
        }
        Instant midnight = later.truncatedTo(ChronoUnit.DAYS);
        return midnight.equals(later) ? later : midnight.plus(1, ChronoUnit.DAYS);
    }
}
