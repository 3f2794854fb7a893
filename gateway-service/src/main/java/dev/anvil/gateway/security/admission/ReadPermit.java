package dev.anvil.gateway.security.admission;

import dev.anvil.model.UserId;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Leaves the next request of a connection in its socket while enough requests of the same user wait for a place. A long
 * line of parsed requests would be copied in every garbage collection, which lowers the rate in an overload.
 *
 * <p>The user is that of the previous request. A connection with several users, such as that of a proxy, never waits.
 * Other threads may call only {@link #endWaitAfter}.
 */
public final class ReadPermit {
    public static final int PER_USER = Math.max(16, 4 * Runtime.getRuntime().availableProcessors());

    private @Nullable Semaphore permits;
    private @Nullable Semaphore acquired;
    private @Nullable UserId user;
    private boolean severalUsers;

    private @Nullable Thread waiter;
    private long waitingSinceNanos;

    /** Has no timeout, because a timer for each request would take 4 % of the processor time in an overload. */
    public void acquire() {
        if (permits == null || severalUsers) {
            return;
        }
        setWaiter(Thread.currentThread());
        try {
            permits.acquire();
            acquired = permits;
        } catch (InterruptedException _) {
            // The request is read without a permit, so that the admission can refuse it.
        } finally {
            setWaiter(null);
            // An interrupt that came just too late would close the socket.
            var _ = Thread.interrupted();
        }
    }

    private synchronized void setWaiter(@Nullable Thread thread) {
        waiter = thread;
        waitingSinceNanos = System.nanoTime();
    }

    /** Makes {@link #acquire} return if it has waited for this long. Must be called regularly. */
    public synchronized void endWaitAfter(Duration limit) {
        if (waiter != null && System.nanoTime() - waitingSinceNanos >= limit.toNanos()) {
            waiter.interrupt();
        }
    }

    /** Must be called before the request waits for its client. */
    public void release() {
        if (acquired != null) {
            acquired.release();
            acquired = null;
        }
    }

    void admitted(@Nullable UserId newUser, Semaphore permitsOfUser) {
        release();
        severalUsers |= permits != null && !Objects.equals(user, newUser);
        user = newUser;
        permits = permitsOfUser;
    }
}
