// SPDX-License-Identifier: Apache-2.0
package dev.anvil.gateway.security.admission;

import dev.anvil.model.UserId;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Leaves the next request of a connection in its socket while enough requests of the same user wait for a place. A long
 * line of parsed requests would be copied in every garbage collection, which lowers the rate in an overload.
 *
 * <p>The user is that of the previous request. A connection with several users, such as that of a proxy, never waits.
 * Not thread-safe.
 */
public final class ReadPermit {
    static final int PER_USER = Math.max(16, 4 * Runtime.getRuntime().availableProcessors());

    private @Nullable Semaphore permits;
    private @Nullable Semaphore acquired;
    private @Nullable UserId user;
    private boolean severalUsers;

    /** After the timeout the request is read without a permit, so that the {@link Admission} can refuse it. */
    public void acquire(Duration timeout) {
        try {
            if (permits != null && !severalUsers && permits.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                acquired = permits;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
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
