package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.StorageFailure.DriveFailed;
import dev.anvil.storage.engine.index.IndexException;
import dev.anvil.storage.engine.index.IndexStore;
import dev.anvil.storage.engine.index.WriteBuffer;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The index of a drive (ADR 66). It is derived from the segments, which are also its write-ahead log: changes stay in
 * memory until a checkpoint, and a start replays the records behind the last one.
 *
 * <p>An error never looks like an unknown shard. It fails the drive and discards the index, which is rebuilt when the
 * drive is opened again.
 *
 * <p>Thread-safe. Lookups may read the disk, and do not wait for updates or checkpoints.
 */
final class ShardIndex {
    /** This many changed rows, or this many new segments, start a checkpoint at once. */
    private static final int CHECKPOINT_ROWS = 16_384;

    static final int CHECKPOINT_SEGMENTS = 16;

    /** A periodic checkpoint needs this many changed rows. A start replays fewer quickly, even if each needs a seek. */
    private static final int FEW_ROWS = 1_000;

    private static final long CHECKPOINT_SECONDS = 10;

    /** From this many changed rows on, updates wait for a checkpoint. */
    private static final int MAX_ROWS = 4 * CHECKPOINT_ROWS;

    private final IndexStore store;
    private final WriteBuffer rows;
    private final SegmentTable segments;
    private final DriveHealth health;
    private final Object checkpointLock = new Object();
    private final Semaphore checkpointRequests = new Semaphore(0);

    private volatile IndexTotals totals = new IndexTotals(null);

    /** The totals at the beginning of the latest checkpoint. The store contains nothing newer. */
    private volatile IndexTotals checkpointed = totals;

    /**
     * The instance of {@link #totals} at a time when the index had no dead ranges. An update of rows replaces that
     * instance, so there are still none while both fields are identical.
     */
    private volatile @Nullable IndexTotals wiped;

    private volatile boolean outOfSpace;
    private volatile boolean failed;

    ShardIndex(IndexStore store, SegmentTable segments, DriveHealth health) {
        this.store = store;
        this.rows = new WriteBuffer(store);
        this.segments = segments;
        this.health = health;
    }

    /** Reads the totals and the segments of the last checkpoint. */
    void load() {
        totals = new IndexTotals(get(IndexKey.TOTALS.of()));
        checkpointed = totals;
        scan(IndexKey.SEGMENT.of(), IndexKey.SEGMENT.end(), (key, value) -> {
            Segment segment = Segment.decode(IndexKey.numberIn(key, 0), value);
            segments.add(segment);
            segments.rank(segment);
            return true;
        });
    }

    IndexTotals totals() {
        return totals;
    }

    IndexedShard find(ShardId shard) {
        long id = shard.value().getMostSignificantBits();
        return new IndexedShard(shard, get(IndexKey.SHARD.of(shard, 0), () -> id <= checkpointed.newestId), this::get);
    }

    boolean contains(ShardId shard) {
        return find(shard).isSealed();
    }

    /** Returns false if the record was moved or deleted. */
    boolean isLive(ShardRecord record) {
        return find(record.shard()).locationOf(record.slot()) == record.location();
    }

    /** Waits for a running update, so that the result includes every update that a lookup has already seen. */
    synchronized long liveBytesOf(Segment segment) {
        return segment.liveBytes();
    }

    /** Returns the next stored shards in the order of their ids. */
    List<SealedShard> page(@Nullable ShardId after, int limit) {
        List<SealedShard> page = new ArrayList<>();
        forEachShard(after, shard -> {
            if (shard.isStored()) {
                page.add(new SealedShard(shard.id(), shard.length()));
            }
            return page.size() < limit;
        });
        return page;
    }

    /** Visits the known shards in the order of their ids, until the visitor returns false. */
    void forEachShard(@Nullable ShardId after, Predicate<IndexedShard> visitor) {
        scan(
                after == null ? IndexKey.SHARD.of() : IndexKey.SHARD.of(after, 1),
                IndexKey.SHARD.end(),
                (key, value) -> !IndexKey.isFirstPage(key)
                        || visitor.test(new IndexedShard(IndexKey.shardIn(key), value, this::get)));
    }

    /** Visits the shards that lack units or their seal, until the visitor returns false. */
    void forEachIncomplete(Predicate<IndexedShard> visitor) {
        scan(
                IndexKey.INCOMPLETE.of(),
                IndexKey.INCOMPLETE.end(),
                (key, _) -> visitor.test(find(IndexKey.shardIn(key))));
    }

    /** Returns whether an incomplete shard that a start has found is not deleted yet. */
    boolean hasKeptShards() {
        boolean[] found = {false};
        forEachIncomplete(shard -> {
            found[0] = shard.isStored();
            return !found[0];
        });
        return found[0];
    }

    /** Returns the next dead ranges from a position in the log on. All of them are in the same segment. */
    List<DeadRange> deadRanges(int segment, long offset, int beforeSegment, int limit) {
        if (totals == wiped) {
            return List.of();
        }
        List<DeadRange> ranges = new ArrayList<>();
        byte[] from = IndexKey.DEAD_RANGE.of(segment, Math.toIntExact(offset));
        scan(from, IndexKey.DEAD_RANGE.of(beforeSegment), (key, value) -> {
            DeadRange range = DeadRange.decode(key, value);
            if (!ranges.isEmpty() && range.segment() != ranges.getFirst().segment()) {
                return false;
            }
            ranges.add(range);
            return ranges.size() < limit;
        });
        return ranges;
    }

    /** If no dead range remains, none is searched for until a row changes. A search could wake the disk. */
    void rememberIfWiped() {
        IndexTotals before = totals;
        if (deadRanges(0, 0, Integer.MAX_VALUE, 1).isEmpty()) {
            wiped = before;
        }
    }

    /** Makes the changes atomically. May wait for the disk, so the caller must not hold the drive's lock. */
    void update(Consumer<IndexUpdate> changes) {
        apply(changes);
        if (rows.size() >= MAX_ROWS) {
            synchronized (checkpointLock) {
                // A checkpoint that was running may have made room.
                if (rows.size() >= MAX_ROWS) {
                    checkpoint();
                }
            }
        } else if (isCheckpointDue(CHECKPOINT_ROWS)) {
            requestCheckpoint();
        }
    }

    private synchronized void apply(Consumer<IndexUpdate> changes) {
        requireIntact();
        try {
            IndexTotals next = new IndexTotals(totals.encode());
            IndexUpdate update = new IndexUpdate(this::find, segments, next);
            changes.accept(update);
            List<Map.Entry<byte[], byte[]>> changed = update.finish();
            rows.putAll(changed);
            if (changed.isEmpty() && wiped == totals) {
                wiped = next;
            }
            totals = next;
        } catch (IndexException e) {
            throw fail(e);
        } catch (RuntimeException | Error e) {
            // The last checkpoint is still right, but the counters in memory may contain a part of the changes.
            var _ = health.fail("updating the index", e);
            failed = true;
            throw e;
        }
    }

    /** Makes all updates durable, unless the disk is full. Only the duration of the next start depends on that. */
    void checkpoint() {
        synchronized (checkpointLock) {
            NavigableMap<byte[], byte[]> snapshot;
            synchronized (this) {
                requireIntact();
                snapshot = rows.snapshot();
                checkpointed = totals;
            }
            try {
                outOfSpace = !rows.flush(snapshot);
            } catch (IOException e) {
                throw health.fail("a checkpoint", e);
            } catch (IndexException e) {
                throw fail(e);
            }
        }
    }

    /** Waits for a request or for the end of a period, and returns whether a checkpoint is due. */
    boolean awaitCheckpoint() throws InterruptedException {
        boolean requested = checkpointRequests.tryAcquire(CHECKPOINT_SECONDS, TimeUnit.SECONDS);
        return isCheckpointDue(requested ? CHECKPOINT_ROWS : FEW_ROWS);
    }

    /** Ends the wait of {@link #awaitCheckpoint()}. */
    void requestCheckpoint() {
        if (checkpointRequests.availablePermits() == 0) {
            checkpointRequests.release();
        }
    }

    private boolean isCheckpointDue(int minRows) {
        return outOfSpace
                || rows.size() >= minRows
                || totals.lastSegment - checkpointed.lastSegment >= CHECKPOINT_SEGMENTS;
    }

    /** Returns whether further changes would fit neither on the disk nor in memory. */
    boolean isFull() {
        return outOfSpace && rows.size() >= MAX_ROWS;
    }

    /**
     * Returns whether a start must give up its replay. The limit is higher than that of {@link #isFull()}, because the
     * drive has accepted records up to that one, and the start must replay them all.
     */
    boolean isTooFullToReplay() {
        return outOfSpace && rows.size() >= 4 * MAX_ROWS;
    }

    /** Fails the drive, discards the index and returns the exception to throw. */
    DriveFailed fail(IndexException cause) {
        DriveFailed failure = health.fail("its index", cause);
        failed = true;
        try {
            store.discard();
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
        return failure;
    }

    private void requireIntact() {
        if (failed) {
            health.requireWritable();
        }
    }

    private byte @Nullable [] get(byte[] key) {
        return get(key, () -> true);
    }

    /** Rows of a failed index are still returned, because a read verifies the record to which they lead. */
    private byte @Nullable [] get(byte[] key, BooleanSupplier mayBeStored) {
        try {
            byte[] row = rows.get(key, mayBeStored);
            if (row == null) {
                requireIntact();
            }
            return row;
        } catch (IndexException e) {
            throw fail(e);
        }
    }

    private void scan(byte[] from, byte[] upTo, BiPredicate<byte[], byte[]> visitor) {
        requireIntact();
        try {
            rows.scan(from, upTo, visitor);
        } catch (IndexException e) {
            throw fail(e);
        }
    }
}
