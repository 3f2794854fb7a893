package dev.anvil.metadata.listing;

import dev.anvil.model.TenantId;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Limits the connections and processors of the database that searches occupy: two pages run at a time, and only one of
 * a tenant. The others wait in the order of their arrival, without a connection.
 */
final class SearchLimiter {
    private static final int PAGES_AT_ONCE = 2;

    /** Tenants share the queues by their hash, which is known as stochastic fairness queueing. */
    private static final int QUEUES = 256;

    private final Semaphore running = new Semaphore(PAGES_AT_ONCE, true);
    private final List<Semaphore> queues =
            Stream.generate(() -> new Semaphore(1, true)).limit(QUEUES).toList();
    private final Duration timeout;

    SearchLimiter(Duration timeout) {
        this.timeout = timeout;
    }

    <T> T run(TenantId tenant, Supplier<T> page) {
        return withPermit(queues.get(Math.floorMod(tenant.hashCode(), QUEUES)), () -> withPermit(running, page));
    }

    private <T> T withPermit(Semaphore permits, Supplier<T> work) {
        try {
            if (!permits.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new ServiceFailure(
                        ServiceFailure.Kind.EXHAUSTED, "SLOW_DOWN", "too many searches are running: try again later");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ServiceFailure.unavailable("the search was interrupted", e);
        }
        try {
            return work.get();
        } finally {
            permits.release();
        }
    }
}
