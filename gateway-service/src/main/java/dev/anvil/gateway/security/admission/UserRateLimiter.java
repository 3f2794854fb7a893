package dev.anvil.gateway.security.admission;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.anvil.model.UserId;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Limits the rate of requests per user, with bursts of two seconds' worth. The state of a user is one number, the time
 * up to which it has used its rate, so counting needs no locks (<a
 * href="https://en.wikipedia.org/wiki/Generic_cell_rate_algorithm">generic cell rate algorithm</a>).
 */
public final class UserRateLimiter {
    private static final long BURST_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Beyond this number the least recently active users are removed, which has no effect on their limits. */
    private static final int MAX_USERS = 10_000;

    private final long nanosPerRequest;
    private final LongSupplier clock;
    private final Cache<UserId, AtomicLong> usedUpTo =
            Caffeine.newBuilder().executor(Runnable::run).maximumSize(MAX_USERS).build();

    /** @param perSecond 0 for no limit */
    public UserRateLimiter(int perSecond, LongSupplier clock) {
        if (perSecond < 0) {
            throw new IllegalArgumentException("the rate limit must not be negative: " + perSecond);
        }
        this.nanosPerRequest = perSecond == 0 ? 0 : Math.max(1, TimeUnit.SECONDS.toNanos(1) / perSecond);
        this.clock = clock;
    }

    /** Counts a request, or returns false if the user has exceeded its rate. */
    public boolean admits(UserId user) {
        if (nanosPerRequest == 0) {
            return true;
        }
        long now = clock.getAsLong();
        AtomicLong used = usedUpTo.get(user, _ -> new AtomicLong(now - BURST_NANOS));
        while (true) {
            long before = used.get();
            long after = Math.max(before - now, -BURST_NANOS) + nanosPerRequest;
            if (after > 0) {
                return false;
            }
            if (used.compareAndSet(before, now + after)) {
                return true;
            }
        }
    }
}
