package dev.anvil.metadata.database;

import dev.anvil.runtime.database.PrimaryWait;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;

/**
 * Changes of the same key wait here for each other, before they take a connection. In the database, which has the
 * authoritative locks, each of them would occupy a connection while it waits, so that no connection would remain for
 * other keys.
 */
final class KeyLocks {
    private final ConcurrentMap<ChangedKey, KeyLock> locks = new ConcurrentHashMap<>();
    private final Duration timeout;
    private final PrimaryWait primary;

    /** @param timeout how long a change waits; then it fails as after a timeout of the database */
    KeyLocks(Duration timeout, PrimaryWait primary) {
        this.primary = primary;
        this.timeout = timeout;
    }

    /** A fair lock, so that many parts of an upload cannot delay its completion. */
    private static final class KeyLock {
        private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock(true);
        /** Changes that have the lock or wait for it. Guarded by the map. */
        private int users;
    }

    /** Executes a change that no other change of the key may overlap. */
    <T> T exclusive(ChangedKey key, Supplier<T> change) {
        return execute(key, ReentrantReadWriteLock::writeLock, change);
    }

    /** Executes a change that other shared changes of the key may overlap. */
    <T> T shared(ChangedKey key, Supplier<T> change) {
        return execute(key, ReentrantReadWriteLock::readLock, change);
    }

    private interface Mode {
        Lock of(ReentrantReadWriteLock lock);
    }

    private <T> T execute(ChangedKey key, Mode mode, Supplier<T> change) {
        KeyLock entry = Objects.requireNonNull(locks.compute(key, (_, present) -> {
            KeyLock used = present == null ? new KeyLock() : present;
            used.users++;
            return used;
        }));
        try {
            Lock lock = mode.of(entry.lock);
            if (!acquire(lock)) {
                throw new CannotAcquireLockException("timed out waiting for other changes of the same key");
            }
            try {
                return change.get();
            } finally {
                lock.unlock();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while waiting for other changes of the same key");
        } finally {
            locks.computeIfPresent(key, (_, used) -> --used.users == 0 ? null : used);
        }
    }

    /** The time of a failover does not count, because the holder of the lock has waited for it too. */
    private boolean acquire(Lock lock) throws InterruptedException {
        if (lock.tryLock(0, TimeUnit.NANOSECONDS)) {
            return true;
        }
        try {
            int before = primary.awaitPrimary();
            return lock.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS)
                    || (primary.awaitPrimary() != before && lock.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS));
        } catch (SQLException e) {
            throw new CannotGetJdbcConnectionException("the catalogue has no primary", e);
        }
    }

    boolean isInUse(ChangedKey key) {
        return locks.containsKey(key);
    }

    /** Returns the number of keys that are being changed. */
    int size() {
        return locks.size();
    }
}
