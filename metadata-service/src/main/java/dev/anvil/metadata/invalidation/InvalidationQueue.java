package dev.anvil.metadata.invalidation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The changes that one watcher has not received yet, in order. When the queue is full, its content is replaced by a
 * single {@code EverythingChanged}. The callback runs after each addition, outside of the lock, and must not block.
 */
public final class InvalidationQueue {
    static final int MAX_PENDING = 1_024;

    private final ReentrantLock lock = new ReentrantLock();
    private final Deque<CacheInvalidation> pending = new ArrayDeque<>();
    private final Runnable callback;

    public InvalidationQueue(Runnable callback) {
        this.callback = callback;
        // The watcher may have missed earlier changes.
        pending.add(CacheInvalidation.EVERYTHING);
    }

    void add(CacheInvalidation invalidation) {
        lock.lock();
        try {
            if (invalidation.equals(CacheInvalidation.EVERYTHING) || pending.size() == MAX_PENDING) {
                pending.clear();
                pending.add(CacheInvalidation.EVERYTHING);
            } else if (!invalidation.equals(pending.peekLast())) {
                pending.add(invalidation);
            }
        } finally {
            lock.unlock();
        }
        callback.run();
    }

    public Optional<CacheInvalidation> next() {
        lock.lock();
        try {
            return Optional.ofNullable(pending.poll());
        } finally {
            lock.unlock();
        }
    }
}
