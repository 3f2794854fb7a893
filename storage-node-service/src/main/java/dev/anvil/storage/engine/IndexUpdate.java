package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.index.IndexException;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.RecordType;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.SegmentEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;

/**
 * One atomic change of the index. These are the only rules by which records become rows: a running drive, the replay
 * after a crash and a rebuild all apply them to the same log, and therefore arrive at the same index.
 */
final class IndexUpdate {
    private static final byte[] NO_ROW = {};
    private static final int MAX_CHANGED_RECORDS = 1_024;

    private final Function<ShardId, IndexedShard> stored;
    private final SegmentTable segments;
    private final IndexTotals totals;
    private final Map<ShardId, IndexedShard> changedShards = new HashMap<>();
    private final Set<Segment> changedSegments = new HashSet<>();
    private final List<Map.Entry<byte[], byte[]>> rows = new ArrayList<>();
    private final List<DeadRange> deadRanges = new ArrayList<>();
    private int changedRecords;

    IndexUpdate(Function<ShardId, IndexedShard> stored, SegmentTable segments, IndexTotals totals) {
        this.stored = stored;
        this.segments = segments;
        this.totals = totals;
    }

    /**
     * Takes the next part of the log, until this update is large enough. The number of items says little about the
     * memory that they need, because one deletion may end the life of thousands of records.
     */
    <T> void takeFrom(Iterator<T> items, Consumer<T> change) {
        while (items.hasNext() && changedRecords < MAX_CHANGED_RECORDS) {
            change.accept(items.next());
        }
    }

    void apply(LogEvent event) {
        switch (event) {
            case LogEvent.SegmentBegun(Segment segment) -> advance(segment, RecordHeader.SIZE);
            case LogEvent.RecordAppended(Segment segment, SegmentEntry entry) -> add(segment, entry, true, true);
        }
    }

    /**
     * Adds the next record of the log. It replaces an earlier copy of itself.
     *
     * @param wipeDeleted false if the records that a deletion in this segment refers to are known to be wiped
     * @param live false if the earlier copy stays, so that this record is dead from the start
     */
    private void add(Segment segment, SegmentEntry entry, boolean wipeDeleted, boolean live) {
        ShardRecord record = ShardRecord.of(segment, entry);
        IndexedShard shard = shard(record.shard());
        replace(shard, ShardRecord.DELETION, 0, false);
        if (live) {
            replace(shard, record.slot(), record.location(), true);
        } else {
            shard.segmentsWithDeadRecords().add(segment.number());
            addDeadRange(segment, entry.offset(), entry.end());
        }
        if (entry.type() == RecordType.DELETE) {
            clear(shard, wipeDeleted);
            // Records in this segment cannot outlast this copy of the deletion.
            shard.segmentsWithDeadRecords().remove(segment.number());
            releaseDeletionIfObsolete(shard);
        } else if (entry.type() != RecordType.UNIT) {
            int units = entry.type() == RecordType.SEAL ? entry.number() : entry.number() + 1;
            // An aborted attempt to write the shard may have had more units.
            clearFrom(shard, units, true);
            shard.seal(units, entry.total());
        }
        advance(segment, entry.end());
    }

    /**
     * Adds a record that a start has found. A unit that compaction has copied has two records if the original segment
     * was put back, and the earlier one remains live if the later one is the worse copy.
     *
     * @param isBetter tests the location of the earlier record
     */
    void replay(Segment segment, SegmentEntry entry, boolean wipeDeleted, LongPredicate isBetter) {
        ShardRecord record = ShardRecord.of(segment, entry);
        IndexedShard shard = shard(record.shard());
        long earlier = record.slot() < 0 ? 0 : shard.locationOf(record.slot());
        boolean keepsEarlier = earlier != 0 && isBetter.test(earlier);
        add(segment, entry, wipeDeleted, !keepsEarlier);
    }

    /** Notes that an incomplete shard has no writer, and stays until it is deleted. */
    void keep(ShardId id) {
        shard(id).keep();
    }

    /** Notes that all records of a segment before this offset have been added. */
    void advance(Segment segment, long offset) {
        if (offset > segment.indexedEnd()) {
            totals.segmentBytes += offset - segment.indexedEnd();
            segment.indexedUpTo(offset);
        }
        totals.lastSegment = Math.max(totals.lastSegment, segment.number());
        changedSegments.add(segment);
    }

    void set(Segment segment, Segment.Flag flag, boolean value) {
        segment.set(flag, value);
        changedSegments.add(segment);
    }

    /** Notes that the dead records of a shard in this segment are about to disappear. */
    void forget(ShardId id, Segment dropping) {
        IndexedShard shard = shard(id);
        shard.segmentsWithDeadRecords().remove(dropping.number());
        releaseDeletionIfObsolete(shard);
    }

    /** Removes a segment whose file is gone. */
    void remove(Segment segment) {
        totals.segmentBytes -= segment.indexedEnd();
        segments.remove(segment);
        put(IndexKey.SEGMENT.of(segment.number()), NO_ROW);
    }

    private void addDeadRange(Segment segment, long from, long upTo) {
        if (from < upTo) {
            deadRanges.add(new DeadRange(segment.number(), segment.salt(), from, upTo));
        }
    }

    void removeDeadRange(DeadRange range) {
        put(range.key(), NO_ROW);
    }

    /** Returns the changed rows. */
    List<Map.Entry<byte[], byte[]>> finish() {
        DeadRange.merged(deadRanges).forEach(range -> put(range.key(), range.encode()));
        for (IndexedShard shard : changedShards.values()) {
            totals.count(shard, 1);
            shard.writeTo(this::put);
        }
        for (Segment segment : changedSegments) {
            segments.rank(segment);
            put(IndexKey.SEGMENT.of(segment.number()), segment.encode());
        }
        if (!rows.isEmpty()) {
            put(IndexKey.TOTALS.of(), totals.encode());
        }
        return rows;
    }

    private IndexedShard shard(ShardId id) {
        return changedShards.computeIfAbsent(id, _ -> {
            IndexedShard shard = stored.apply(id);
            totals.count(shard, -1);
            return shard;
        });
    }

    private void releaseDeletionIfObsolete(IndexedShard shard) {
        // A segment with a damaged footer may have been dropped without naming this shard.
        shard.segmentsWithDeadRecords().removeIf(number -> segments.withNumber(number) == null);
        if (shard.segmentsWithDeadRecords().isEmpty()) {
            replace(shard, ShardRecord.DELETION, 0, false);
        }
    }

    private void clear(IndexedShard shard, boolean wipe) {
        clearFrom(shard, ShardRecord.SEAL, wipe);
        shard.reset();
    }

    private void clearFrom(IndexedShard shard, int firstSlot, boolean wipe) {
        for (int slot = firstSlot; slot < shard.units(); slot++) {
            replace(shard, slot, 0, wipe);
        }
    }

    private void replace(IndexedShard shard, int slot, long location, boolean wipe) {
        long previous = shard.replace(slot, location);
        if (location != 0) {
            addLive(segments.of(location), RecordLocation.sizeOf(location));
        }
        if (previous == 0) {
            return;
        }
        Segment segment = segments.of(previous);
        RecordLocation dead = RecordLocation.unpack(previous);
        addLive(segment, -dead.size());
        if (slot != ShardRecord.DELETION) {
            shard.segmentsWithDeadRecords().add(segment.number());
        }
        if (wipe) {
            addDeadRange(segment, dead.offset(), dead.offset() + dead.size());
        }
    }

    private void addLive(Segment segment, long bytes) {
        long live = segment.liveBytes() + bytes;
        if (live < 0) {
            throw new IndexException(segment.name() + " has more live records than were counted");
        }
        segment.setLiveBytes(live);
        totals.liveRecordBytes += bytes;
        changedRecords++;
        changedSegments.add(segment);
    }

    private void put(byte[] key, byte[] value) {
        rows.add(Map.entry(key, value));
    }
}
