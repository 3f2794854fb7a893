package dev.anvil.gateway.s3.select;

import dev.anvil.model.TenantId;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Limits the number of concurrent queries. A tenant can run at most half of them, but at least one. A query that cannot
 * start waits briefly and is then refused as retryable. The tenant with the fewest running queries comes first.
 */
final class SelectQueryLimiter {
    private final int maxQueries;
    private final int maxQueriesPerTenant;
    private final Duration timeout;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Map<TenantId, Integer> running = new HashMap<>();
    /** In the order of their arrival. */
    private final List<Place> waiting = new ArrayList<>();

    private int total;

    SelectQueryLimiter(int maxQueries, Duration timeout) {
        this.maxQueries = maxQueries;
        this.maxQueriesPerTenant = Math.max(1, maxQueries / 2);
        this.timeout = timeout;
    }

    /** Permits one query until it is closed. */
    final class Place implements AutoCloseable {
        private final TenantId tenant;

        private Place(TenantId tenant) {
            this.tenant = tenant;
        }

        private int runningOfTenant() {
            return running.getOrDefault(tenant, 0);
        }

        @Override
        public void close() {
            lock.lock();
            try {
                total--;
                running.computeIfPresent(tenant, (_, count) -> count == 1 ? null : count - 1);
                changed.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    Place enter(TenantId tenant) {
        Place place = new Place(tenant);
        lock.lock();
        try {
            waiting.add(place);
            long left = timeout.toNanos();
            while (next().filter(place::equals).isEmpty()) {
                if (left <= 0) {
                    throw new S3ErrorException(S3ErrorCode.SLOW_DOWN);
                }
                left = changed.awaitNanos(left);
            }
            total++;
            running.merge(tenant, 1, Integer::sum);
            return place;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new S3ErrorException(S3ErrorCode.SERVICE_UNAVAILABLE);
        } finally {
            waiting.remove(place);
            // Another one may be the next now.
            changed.signalAll();
            lock.unlock();
        }
    }

    private Optional<Place> next() {
        return total == maxQueries
                ? Optional.empty()
                : waiting.stream()
                        .filter(place -> place.runningOfTenant() < maxQueriesPerTenant)
                        .min(Comparator.comparingInt(Place::runningOfTenant));
    }
}
