package dev.anvil.gateway.security.admission;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Duration;

/**
 * What a gateway is writing, or has recently written, for a bucket or a tenant with a quota. Deleted objects and
 * abandoned uploads count towards no quota, but stay on the drives for about two minutes. This
 * <a href="https://en.wikipedia.org/wiki/Leaky_bucket">leaky bucket</a> bounds their space.
 */
final class Turnover {
    private static final Duration LEAK_TIME = Duration.ofMinutes(2);
    private static final long MIN_LIMIT = 1 << 20;

    private final Ticker ticker;
    private long running;
    private double recent;
    private long updated;

    Turnover(Ticker ticker) {
        this.ticker = ticker;
        this.updated = ticker.read();
    }

    /** Twice the quota, so that all content can be written and then replaced without a pause. */
    static long limitFor(long quota) {
        return 2 * Math.clamp(quota, MIN_LIMIT / 2, Long.MAX_VALUE / 2);
    }

    static ServiceFailure exceeded() {
        return RefusalReason.LIMIT_EXCEEDED.failure("the bucket or its tenant has written twice its quota, and the"
                + " space of the replaced content is not free yet: try again in a minute");
    }

    /** Reserves {@code bytes} if there is room for {@code needed}, which includes them. */
    synchronized boolean tryReserve(long quota, long bytes, long needed) {
        leak(quota);
        boolean fits = running + recent + needed <= (double) limitFor(quota);
        running += fits ? bytes : 0;
        return fits;
    }

    synchronized void finish(long quota, long reserved, long written) {
        leak(quota);
        running -= reserved;
        recent += (double) written;
    }

    private void leak(long quota) {
        long now = ticker.read();
        recent = Math.max(0, recent - (double) limitFor(quota) * (now - updated) / LEAK_TIME.toNanos());
        updated = now;
    }
}
