package dev.anvil.runtime.database;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Lets requests wait for the end of a failover instead of failing. Only {@code anvil up} has such a bean. */
@FunctionalInterface
public interface PrimaryWait {
    /** The number of a server that the nodes do not elect. */
    int NOT_ELECTED = 0;

    /** Requests wait this long for a failover, counted from its beginning. Later ones are refused at once. */
    Duration MAX_WAIT = Duration.ofSeconds(15);

    PrimaryWait NONE = () -> NOT_ELECTED;

    /**
     * Returns a number that changes with the primary, as soon as one serves.
     *
     * @throws NoPrimaryException if none has served for {@link #MAX_WAIT}
     */
    int awaitPrimary() throws SQLException;

    /**
     * Returns a wait for the thread that fills a pool. After repeated failures, the pool would pause for up to five
     * seconds, also when there is a primary again.
     */
    default PrimaryWait asLongAs(BooleanSupplier needed) {
        return () -> {
            while (true) {
                try {
                    return awaitPrimary();
                } catch (NoPrimaryException e) {
                    if (!needed.getAsBoolean() || Thread.currentThread().isInterrupted()) {
                        throw e;
                    }
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
                }
            }
        };
    }
}
