package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.RecordReader.StoredRecord;
import dev.anvil.storage.engine.StorageFailure.ShardCorrupt;
import dev.anvil.storage.engine.disk.DiskFullException;
import dev.anvil.storage.engine.disk.SharedFileSystemSpace;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.RecordType;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.SegmentEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Frees the space of dead records. It deletes segments without live records and copies the live records of others to
 * the end of the log. The copies are durable and indexed before the old segment is deleted. An interrupted compaction
 * does no harm: the segment is still marked stale, also after a restart, and is compacted again.
 */
final class Compaction {
    private static final long COMMIT_EVERY_BYTES = 8 << 20;

    private final SegmentLog log;
    private final RecordAppender appender;
    private final GroupCommit commits;
    private final ShardIndex index;
    private final OpenShards openShards;
    private final ShardDeleter deletion;
    private final DriveHealth health;
    private final ReentrantLock lock;
    private final RecordReader records;
    private final CompactionThreshold threshold;
    private final SharedFileSystemSpace space;
    private final RateLimiter rateLimiter;

    /** Limits the rate of background work, and notes its progress. Returns false if the drive is being closed. */
    interface RateLimiter {
        boolean pauseAfter(long copiedBytes);
    }

    Compaction(
            SegmentLog log,
            RecordAppender appender,
            GroupCommit commits,
            ShardIndex index,
            OpenShards openShards,
            ShardDeleter deletion,
            DriveHealth health,
            ReentrantLock lock,
            RecordReader records,
            CompactionThreshold threshold,
            SharedFileSystemSpace space,
            RateLimiter rateLimiter) {
        this.log = log;
        this.appender = appender;
        this.commits = commits;
        this.index = index;
        this.openShards = openShards;
        this.deletion = deletion;
        this.health = health;
        this.lock = lock;
        this.records = records;
        this.threshold = threshold;
        this.space = space;
        this.rateLimiter = rateLimiter;
    }

    /** Deletes segments without live records. Each deletion may make another segment deletable. */
    void dropDeadSegments() {
        Optional<Segment> dead = nextDeadSegment();
        while (dead.isPresent()) {
            Segment segment = dead.get();
            health.requireWritable();
            try {
                log.drop(segment);
            } catch (IOException e) {
                throw health.fail("dropping " + segment.name(), e);
            }
            locked(() -> log.forget(segment));
            dead = rateLimiter.pauseAfter(0) ? nextDeadSegment() : Optional.empty();
        }
    }

    /**
     * Compacts the segment with the best ratio of freed to copied bytes and deletes it. Returns false if there is none,
     * or if another drive on the same file system is compacting: concurrent copies would exceed the reserve.
     */
    boolean compactOne() {
        if (!space.beginCompaction()) {
            return false;
        }
        try {
            Optional<Segment> victim = selectVictim();
            victim.ifPresent(this::compact);
            if (victim.isPresent()) {
                dropDeadSegments();
            }
            return victim.isPresent();
        } catch (StorageFailure.DriveFull e) {
            // Until the copies are indexed, the next attempt would repeat them and count their originals as dead twice.
            commits.commit();
            throw e;
        } finally {
            space.endCompaction();
        }
    }

    private Optional<Segment> nextDeadSegment() {
        lock.lock();
        try {
            Optional<Segment> dead = log.all().stream()
                    .filter(Segment::isDead)
                    .filter(this::isStarted)
                    .findAny();
            dead.filter(segment -> segment == log.active()).ifPresent(_ -> log.abandonActive());
            return dead;
        } finally {
            lock.unlock();
        }
    }

    private boolean isStarted(Segment segment) {
        return segment != log.active() || segment.end() > RecordHeader.SIZE;
    }

    private Optional<Segment> selectVictim() {
        CompactionThreshold.ToleratedDeadSpace tolerance = tolerance();
        lock.lock();
        try {
            completeActiveIfWasteful(tolerance);
            Set<Integer> inUse = openShards.segmentsInUse();
            Optional<Segment> victim = log.all().stream()
                    .filter(segment -> segment != log.active() && !segment.isExhausted() && !segment.isDead())
                    .filter(segment -> !segment.hasPendingDeletions() && !inUse.contains(segment.number()))
                    .filter(segment -> !segment.isHeld())
                    .filter(tolerance::isExceededBy)
                    .max(Comparator.comparing(Segment::deadRatio));
            victim.ifPresent(log::markStale);
            return victim;
        } finally {
            lock.unlock();
        }
    }

    /** A full drive gets no writes that would complete its active segment, which may hold all of its dead space. */
    private void completeActiveIfWasteful(CompactionThreshold.ToleratedDeadSpace tolerance) {
        Segment active = log.active();
        if (active == null || health.isFailed() || !tolerance.isExceededByActive(active)) {
            return;
        }
        try {
            log.roll();
        } catch (DiskFullException _) {
            // There is no space for the footer. The next round tries again.
            return;
        } catch (IOException e) {
            throw health.fail("completing " + active.name(), e);
        }
    }

    private CompactionThreshold.ToleratedDeadSpace tolerance() {
        try {
            return threshold.tolerance();
        } catch (IOException e) {
            throw health.fail("determining the free space", e);
        }
    }

    private void compact(Segment victim) {
        List<SegmentEntry> entries = entriesOf(victim);
        long uncommitted = 0;
        for (SegmentEntry entry : entries) {
            long copied = copyIfLive(victim, entry);
            uncommitted += copied;
            if (uncommitted >= COMMIT_EVERY_BYTES) {
                commits.commit();
                uncommitted = 0;
            }
            if (copied > 0 && !rateLimiter.pauseAfter(copied)) {
                return;
            }
        }
        // Everything copied is now durable and indexed, so the segment has no live records except unreadable ones. If
        // the sync failed, the callers waiting for it have received the failure; no caller waits for copied deletions.
        commits.commit();
        health.requireWritable();
        locked(() -> finish(victim, entries));
    }

    private static void finish(Segment victim, List<SegmentEntry> entries) {
        long deletions = entries.stream()
                .filter(entry -> entry.type() == RecordType.DELETE)
                .count();
        // An unreadable deletion record was not copied, and the shard that it deleted must stay deleted.
        if (deletions >= victim.deletions()) {
            victim.segmentsWithDeletedShards().clear();
        }
        victim.markExhausted();
    }

    private List<SegmentEntry> entriesOf(Segment victim) {
        try {
            return records.entriesOf(victim);
        } catch (IOException e) {
            throw health.fail("compaction of " + victim.name(), e);
        }
    }

    private long copyIfLive(Segment victim, SegmentEntry entry) {
        if (entry.type() == RecordType.DELETE) {
            return copyDeletion(victim, entry);
        }
        ShardId shard = entry.shard();
        RecordLocation location = entry.locationIn(victim);
        long from = location.pack();
        if (!isLive(shard, from)) {
            return 0;
        }
        try {
            StoredRecord record = records.read(victim, location, shard, ByteBuffer::allocate);
            return locked(() -> isLive(shard, from) ? copy(shard, from, record.header(), record.payload()) : 0L);
        } catch (ShardCorrupt _) {
            // The reader has recorded the corruption. The other records are copied.
            return 0;
        }
    }

    /** A shard that is being deleted must not be copied behind its deletion record. */
    private boolean isLive(ShardId shard, long location) {
        return !deletion.isPending(shard)
                && index.find(shard)
                        .filter(records -> records.contains(location))
                        .isPresent();
    }

    private long copy(ShardId shard, long from, RecordHeader header, ByteBuffer payload) {
        long to = appender.appendFromReserve(header, payload);
        log.countLive(to);
        var _ = commits.whenDurable(() -> {
            index.move(shard, from, to);
            log.countDead(from);
        });
        return RecordLocation.sizeOf(to);
    }

    private long copyDeletion(Segment victim, SegmentEntry entry) {
        return locked(() -> {
            Set<Integer> needed = new HashSet<>(victim.segmentsWithDeletedShards());
            if (needed.isEmpty()) {
                return 0L;
            }
            long to = appender.appendFromReserve(RecordHeader.of(RecordType.DELETE, entry.shard(), 0));
            Segment target = log.segmentOf(to);
            target.addDeletion();
            needed.forEach(target::addSegmentWithDeletedShards);
            target.addSegmentWithDeletedShards(victim.number());
            return (long) RecordLocation.sizeOf(to);
        });
    }

    private <T> T locked(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    private void locked(Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }
}
