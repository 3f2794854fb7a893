package dev.anvil.gateway.security.admission;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Lets each client read only a few listings at once. A listing can take many times the processor time of a small
 * request, and a connection to the database. Processors and connections serve in the order of arrival, so hundreds of
 * running listings would delay every request of other clients. Here the listings wait without using either.
 *
 * <p>The limit covers the reading of a page, and not its sending, so a slow client does not block further listings.
 */
public final class ListingLimiter {
    /** Reads a page. */
    @FunctionalInterface
    public interface PageReader<T, E extends Exception> {
        T read() throws E;
    }

    /** A semaphore is removed when no thread uses it any more. */
    private final LoadingCache<ClientIdentity, Semaphore> permits;

    private final Duration timeout;

    public ListingLimiter(int perClient, Duration timeout) {
        this.permits =
                Caffeine.newBuilder().executor(Runnable::run).weakValues().build(_ -> new Semaphore(perClient, true));
        this.timeout = timeout;
    }

    /** Gives a client half of the processors, but at least four listings, which also wait for the network. */
    public static ListingLimiter forProcessors(int processors, Duration timeout) {
        return new ListingLimiter(Math.max(4, processors / 2), timeout);
    }

    /** Waits for the turn of the listing, and throws {@code SlowDown} after the timeout. */
    public <T, E extends Exception> T run(ClientIdentity client, PageReader<T, E> page) throws E {
        Semaphore own = permits.get(client.withoutAddress());
        try {
            if (!own.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new S3ErrorException(
                        S3ErrorCode.SLOW_DOWN, "Too many of your listings are running. Please send fewer at once.");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new S3ErrorException(S3ErrorCode.SERVICE_UNAVAILABLE);
        }
        try {
            return page.read();
        } finally {
            own.release();
        }
    }
}
