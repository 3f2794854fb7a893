package dev.anvil.storage.engine;

import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Group commit: one sync makes the appends of many threads durable. Appends that arrive during a sync are covered by
 * the next one.
 *
 * <p>A segment is complete and synced before its successor takes a record, so syncing the active segment makes all
 * earlier appends durable. Only then are they applied to the index, which is therefore never ahead of the log.
 */
final class GroupCommit {
    private record PendingCommit(Runnable publish, CompletableFuture<Void> done) {}

    private final SegmentLog log;
    private final ShardIndex index;
    private final DriveHealth health;
    private final ReentrantLock lock;
    private final Condition work;
    private final long syncEveryBytes;
    private final Object commitLock = new Object();

    private List<PendingCommit> waiting = new ArrayList<>();
    private long unsyncedBytes;
    private boolean closed;

    GroupCommit(SegmentLog log, ShardIndex index, DriveHealth health, ReentrantLock lock, long syncEveryBytes) {
        this.log = log;
        this.index = index;
        this.health = health;
        this.lock = lock;
        this.work = lock.newCondition();
        this.syncEveryBytes = syncEveryBytes;
    }

    /** Called after an append, while holding the lock. */
    void appended(long bytes) {
        unsyncedBytes += bytes;
        if (unsyncedBytes >= syncEveryBytes) {
            work.signal();
        }
    }

    /**
     * Runs {@code publish} while holding the lock and then completes the future, once all appends up to now are
     * durable and indexed. Publications happen in the order of these calls. Call it while holding the lock.
     */
    CompletableFuture<Void> whenDurable(Runnable publish) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        waiting.add(new PendingCommit(publish, done));
        work.signal();
        return done;
    }

    /** Waits for appends to sync. Returns false if {@link #close()} was called and all appends are durable. */
    boolean awaitWork() {
        lock.lock();
        try {
            while (waiting.isEmpty() && unsyncedBytes < syncEveryBytes && !closed) {
                work.awaitUninterruptibly();
            }
            return !closed || !waiting.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    void close() {
        lock.lock();
        try {
            closed = true;
            work.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Syncs once and publishes everything that the sync covers. Never throws, because other threads wait for it. */
    void commit() {
        // Concurrent commits could publish in a different order than the appends.
        synchronized (commitLock) {
            List<PendingCommit> batch = new ArrayList<>();
            try {
                Iterator<LogEvent> events = syncFor(batch).iterator();
                while (events.hasNext()) {
                    index.update(update -> update.takeFrom(events, update::apply));
                }
                publish(batch);
            } catch (StorageFailure e) {
                batch.forEach(pending -> pending.done.completeExceptionally(e));
                return;
            } catch (RuntimeException | Error e) {
                // The index may lack some of these records until the drive is opened again.
                StorageFailure failure = health.fail("group commit", e);
                batch.forEach(pending -> pending.done.completeExceptionally(failure));
                return;
            }
            batch.forEach(pending -> pending.done.complete(null));
        }
    }

    private void publish(List<PendingCommit> batch) {
        lock.lock();
        try {
            batch.forEach(pending -> pending.publish.run());
        } finally {
            lock.unlock();
        }
    }

    private List<LogEvent> syncFor(List<PendingCommit> batch) {
        List<LogEvent> events;
        SegmentFiles.SharedFile active;
        Segment segment;
        lock.lock();
        try {
            batch.addAll(waiting);
            waiting = new ArrayList<>();
            unsyncedBytes = 0;
            health.requireWritable();
            segment = log.active();
            events = log.takeEvents();
            if (segment == null || events.isEmpty()) {
                return events;
            }
            active = log.activeFile().share();
        } finally {
            lock.unlock();
        }
        try (active) {
            active.file().sync();
            return events;
        } catch (IOException e) {
            // The state of unwritten pages after a failed sync is undefined, so the drive is not trusted any more. See
            // <a href="https://wiki.postgresql.org/wiki/Fsync_Errors">Fsync Errors</a>.
            throw health.fail("sync of " + segment.name(), e);
        }
    }
}
