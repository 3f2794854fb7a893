package dev.anvil.model;

import java.time.Duration;
import java.util.List;

/** The histogram of the durations of clients' requests, which metrics and charts share. */
public final class RequestDurationHistogram {
    /** The upper limits of the buckets. Only a few, because each is a time series per operation and outcome. */
    public static final List<Long> LIMITS_MILLIS =
            List.of(1L, 5L, 10L, 25L, 50L, 100L, 250L, 500L, 1_000L, 2_500L, 5_000L, 10_000L, 30_000L);

    private RequestDurationHistogram() {}

    public static Duration[] limits() {
        return LIMITS_MILLIS.stream().map(Duration::ofMillis).toArray(Duration[]::new);
    }
}
