package dev.anvil.console.admin;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How far a piece of work is, and when it will end. The browser sends the first count back with each request, so that
 * the console does not have to store it.
 *
 * @param since the time of the first count
 * @param first the number of items that were left then
 * @param left the number of items that are left now
 */
public record ProgressEstimate(
        Instant since, long first, long left, @Nullable Duration remaining) {
    private static final Duration MIN_ELAPSED = Duration.ofSeconds(15);

    /** @param sinceSeconds 0 for the first count */
    static ProgressEstimate of(Instant now, long sinceSeconds, long first, long left) {
        if (sinceSeconds <= 0 || left > first) {
            return new ProgressEstimate(now, left, left, null);
        }
        Instant since = Instant.ofEpochSecond(Math.min(sinceSeconds, now.getEpochSecond()));
        Duration elapsed = Duration.between(since, now);
        boolean measurable = left < first && elapsed.compareTo(MIN_ELAPSED) >= 0;
        return new ProgressEstimate(
                since,
                first,
                left,
                measurable
                        ? Duration.ofSeconds(Math.round((double) elapsed.toSeconds() * left / (first - left)))
                        : null);
    }

    public long done() {
        return first - left;
    }
}
