package dev.anvil.storage.engine;

import dev.anvil.storage.engine.RecordReader.StoredRecord;
import dev.anvil.storage.engine.StorageFailure.ShardCorrupt;
import dev.anvil.storage.engine.disk.DiskFullException;
import dev.anvil.storage.engine.disk.SharedFileSystemSpace;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordType;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Frees the space of dead records. A segment cannot shrink, so its live records are copied to the end of the log, and
 * the whole file is then dropped. Only the maintenance thread of the {@link Drive} uses this class.
 *
 * <ol>
 *   <li><b>Choose.</b> The victim is the segment with the largest dead share, if that exceeds what
 *       {@link CompactionThreshold} tolerates. It must be complete and indexed, and no open shard may have units in
 *       it. If there is none, a fragmented segment is copied shard by shard, so that its reads need fewer seeks.
 *   <li><b>Copy.</b> Each live record is read and verified without the lock of the drive, and appended with it. The
 *       copy is an ordinary record: the next group commit points the index at it, which makes the original dead.
 *   <li><b>Drop.</b> {@link DeadSegments} removes the segments that have no live record left.
 * </ol>
 *
 * <p>These rules keep it safe:
 *
 * <ul>
 *   <li>A shard can be deleted between the read and the append, so its liveness is checked again under the lock. No
 *       copy may follow the deletion record of its shard in the log.
 *   <li>A deletion record is copied like any other while some segment still has records of its shard.
 *   <li>Compaction keeps no state of its own. After an interruption, the originals of the finished copies are dead,
 *       so the segment is all the more likely to be chosen again.
 *   <li>A record that cannot be read stays where it is, and keeps its segment. The segment is marked as exhausted, so
 *       that it is not chosen again and again.
 *   <li>Copies may use the reserve of the file system, so that a full drive can still free space. Drives that share a
 *       file system therefore compact one at a time.
 * </ul>
 */
final class Compaction {
    private static final long COMMIT_EVERY_BYTES = 8 << 20;

    /**
     * One call drops segments for only this many rounds, so that a mass deletion does not hold up other maintenance.
     */
    private static final int MAX_DROP_ROUNDS = 8;

    /** How many segments are considered if the best ones do not fit in the free space. */
    private static final int MAX_CANDIDATES = 256;

    private final SegmentTable segments;
    private final SegmentContents contents;
    private final DeadSegments dead;
    private final SegmentLog log;
    private final RecordAppender appender;
    private final GroupCommit commits;
    private final ShardIndex index;
    private final OpenShards openShards;
    private final ShardDeleter deletion;
    private final DriveHealth health;
    private final ReentrantLock lock;
    private final RecordReader records;
    private final ReadAhead readAhead;
    private final RunWriter runs;
    private final CompactionThreshold threshold;
    private final SharedFileSystemSpace space;
    private final Pacer pacer;

    Compaction(
            SegmentTable segments,
            SegmentContents contents,
            DeadSegments dead,
            SegmentLog log,
            RecordAppender appender,
            GroupCommit commits,
            ShardIndex index,
            OpenShards openShards,
            ShardDeleter deletion,
            DriveHealth health,
            ReentrantLock lock,
            RecordReader records,
            ReadAhead readAhead,
            RunWriter runs,
            CompactionThreshold threshold,
            SharedFileSystemSpace space,
            Pacer pacer) {
        this.segments = segments;
        this.contents = contents;
        this.dead = dead;
        this.log = log;
        this.appender = appender;
        this.commits = commits;
        this.index = index;
        this.openShards = openShards;
        this.deletion = deletion;
        this.health = health;
        this.lock = lock;
        this.records = records;
        this.readAhead = readAhead;
        this.runs = runs;
        this.threshold = threshold;
        this.space = space;
        this.pacer = pacer;
    }

    /** Deletes segments without live records, which may let others die. Returns whether more may be waiting. */
    boolean dropDeadSegments() {
        for (int round = 0; round < MAX_DROP_ROUNDS; round++) {
            completeActiveIf(active -> active.isIndexed() && active.isDead() && active.end() > RecordHeader.SIZE);
            if (!dead.dropSome()) {
                return false;
            }
        }
        return true;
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
        } finally {
            space.endCompaction();
        }
    }

    private Optional<Segment> selectVictim() {
        CompactionThreshold.ToleratedDeadSpace tolerance = tolerance();
        // A full drive gets no writes that would complete its active segment, which may hold all of its dead space.
        completeActiveIf(active -> tolerance.isExceededByActive(active) || active.is(Segment.Flag.COMPACT_SOON));
        return locked(() -> {
            Set<Integer> inUse = openShards.segmentsInUse();
            Predicate<Segment> eligible =
                    segment -> log.isSettled(segment) && !segment.isDead() && !inUse.contains(segment.key());
            return segments.highest(tolerance.deadRatio(), eligible, MAX_CANDIDATES).stream()
                    .filter(tolerance::hasRoomFor)
                    .findFirst()
                    .or(() -> segments.firstFragmented(eligible).filter(tolerance::hasAmpleRoomFor));
        });
    }

    private void completeActiveIf(Predicate<Segment> wasteful) {
        lock.lock();
        try {
            Segment active = log.active();
            if (active != null && !health.isFailed() && wasteful.test(active)) {
                log.roll();
            }
        } catch (DiskFullException _) {
            // There is no space for the footer. The next round tries again.
            return;
        } catch (IOException e) {
            throw health.fail("completing a segment", e);
        } finally {
            lock.unlock();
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
        // The units of deleted shards count as live until this commit, and need not be copied.
        commits.commit();
        Optional<List<ShardRecord>> live = contents.liveRecords(victim, pacer::proceed);
        if (live.isEmpty() || (victim.is(Segment.Flag.FRAGMENTED) && !loadIntoCache(victim, live.get()))) {
            return;
        }
        long uncommitted = 0;
        for (List<ShardRecord> run : runsOf(live.get())) {
            readAhead.prefetch(run);
            if (run.size() == 1) {
                copy(victim, run.getFirst());
            } else {
                runs.asOneRun(() -> run.forEach(record -> copy(victim, record)));
            }
            uncommitted += run.stream().mapToLong(ShardRecord::size).sum();
            if (uncommitted >= COMMIT_EVERY_BYTES) {
                commits.commit();
                uncommitted = 0;
            }
            if (!pacer.proceed()) {
                return;
            }
        }
        commits.commit();
        health.requireWritable();
        // Everything copied is now durable and indexed, so the segment has no live records except unreadable ones.
        index.update(update -> update.set(victim, Segment.Flag.EXHAUSTED, true));
    }

    /** Reads in the order of the file, so that copying shard by shard needs no seeks. Returns false at a close. */
    private boolean loadIntoCache(Segment victim, List<ShardRecord> live) {
        for (List<ShardRecord> piece :
                split(live.stream().filter(record -> record.slot() >= 0).toList())) {
            readAhead.prefetch(piece);
            // Reading the last record waits until the prefetch has loaded the whole piece.
            var _ = read(victim, piece.getLast());
            if (!pacer.proceed()) {
                return false;
            }
        }
        return true;
    }

    private static List<List<ShardRecord>> runsOf(List<ShardRecord> live) {
        return live.stream()
                .collect(Collectors.groupingBy(ShardRecord::shard, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(ofShard -> split(ofShard).stream())
                .toList();
    }

    private static List<List<ShardRecord>> split(List<ShardRecord> all) {
        List<List<ShardRecord>> pieces = new ArrayList<>();
        long bytes = 0;
        for (int first = 0, end = 1; end <= all.size(); end++) {
            bytes += all.get(end - 1).size();
            if (bytes >= RunWriter.RUN_BYTES || end == all.size()) {
                pieces.add(all.subList(first, end));
                first = end;
                bytes = 0;
            }
        }
        return pieces;
    }

    private void copy(Segment victim, ShardRecord record) {
        if (record.slot() == ShardRecord.DELETION) {
            appendIfLive(record, RecordHeader.of(RecordType.DELETE, record.shard(), 0));
        } else {
            read(victim, record).ifPresent(stored -> appendIfLive(record, stored.header(), stored.payload()));
        }
    }

    private Optional<StoredRecord> read(Segment victim, ShardRecord record) {
        try {
            return Optional.of(records.read(victim, record, ByteBuffer::allocate));
        } catch (ShardCorrupt _) {
            // The reader has recorded the corruption. The other records are copied.
            return Optional.empty();
        }
    }

    private void appendIfLive(ShardRecord record, RecordHeader header, ByteBuffer... payload) {
        lock.lock();
        try {
            // A shard that is being deleted must not be copied behind its deletion record.
            if (!deletion.isPending(record.shard()) && index.isLive(record)) {
                appender.appendFromReserve(header, payload);
            }
        } finally {
            lock.unlock();
        }
    }

    private <T> T locked(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }
}
