package dev.anvil.model;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How long a tenant can make the store keep data; null means unlimited.
 *
 * @param history the longest retention of the history of a bucket
 * @param lock the longest lock of a snapshot, and the longest retention of an object version
 */
public record RetentionLimits(
        @Nullable Duration history, @Nullable Duration lock) {
    public static final RetentionLimits NONE = new RetentionLimits(null, null);

    private static final long MAX_SECONDS = Duration.ofDays(36_600).toSeconds();

    /** Clients compute the end of a lock with their own clock. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

    public RetentionLimits {
        requireValid(history);
        requireValid(lock);
    }

    private static void requireValid(@Nullable Duration limit) {
        if (limit != null && (limit.isNegative() || limit.toSeconds() > MAX_SECONDS)) {
            throw new IllegalArgumentException("a limit of retention must be between 0 and 100 years: " + text(limit));
        }
    }

    public static RetentionLimits ofSeconds(@Nullable Long history, @Nullable Long lock) {
        return new RetentionLimits(
                history == null ? null : Duration.ofSeconds(history), lock == null ? null : Duration.ofSeconds(lock));
    }

    public @Nullable Long historySeconds() {
        return history == null ? null : history.toSeconds();
    }

    public @Nullable Long lockSeconds() {
        return lock == null ? null : lock.toSeconds();
    }

    public boolean allowsHistory(Duration retention) {
        return history == null || retention.compareTo(history) <= 0;
    }

    public boolean allowsLock(Instant until, Instant now) {
        return lock == null
                || !until.isAfter(lock.isZero() ? now : now.plus(lock).plus(CLOCK_TOLERANCE));
    }

    @Override
    public String toString() {
        return "history: " + text(history) + ", locks: " + text(lock);
    }

    private static String text(@Nullable Duration limit) {
        if (limit == null) {
            return "unlimited";
        } else if (limit.equals(Duration.ofDays(limit.toDays()))) {
            return limit.toDays() + "d";
        }
        return limit.equals(Duration.ofHours(limit.toHours())) ? limit.toHours() + "h" : limit.toSeconds() + "s";
    }
}
