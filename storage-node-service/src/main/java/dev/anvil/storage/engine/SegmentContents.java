package dev.anvil.storage.engine;

import dev.anvil.storage.engine.index.IndexException;
import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.SegmentEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/** Lists the live records of a segment in the order of its file, and checks the index's counter against them. */
final class SegmentContents {
    private final SegmentLog log;
    private final ShardIndex index;
    private final RecordReader records;
    private final ReentrantLock lock;

    SegmentContents(SegmentLog log, ShardIndex index, RecordReader records, ReentrantLock lock) {
        this.log = log;
        this.index = index;
        this.records = records;
        this.lock = lock;
    }

    /** @param proceed is asked between lookups; if it becomes false, which is final, the result is empty */
    Optional<List<ShardRecord>> liveRecords(Segment segment, BooleanSupplier proceed) {
        Optional<List<SegmentEntry>> active = entriesIfActive(segment);
        // From then on the counter only falls, so the records that are found must add up to its later value at least.
        boolean settled = active.isEmpty() && segment.isIndexed();
        List<ShardRecord> live = new ArrayList<>();
        for (SegmentEntry entry : active.orElseGet(() -> records.entriesOf(segment))) {
            if (!proceed.getAsBoolean()) {
                return Optional.empty();
            }
            ShardRecord record = ShardRecord.of(segment, entry);
            if (index.isLive(record)) {
                live.add(record);
            }
        }
        return settled && lacksRecords(segment, live) ? searchIndex(segment, proceed) : Optional.of(live);
    }

    /** If a file has lost records together with its footer, only the index still knows which shards are affected. */
    private Optional<List<ShardRecord>> searchIndex(Segment segment, BooleanSupplier proceed) {
        List<ShardRecord> live = new ArrayList<>();
        index.forEachShard(null, shard -> {
            shard.liveRecords().stream()
                    .filter(record -> RecordLocation.segmentOf(record.location()) == segment.key())
                    .forEach(live::add);
            return proceed.getAsBoolean();
        });
        if (!proceed.getAsBoolean()) {
            return Optional.empty();
        }
        if (lacksRecords(segment, live)) {
            throw index.fail(new IndexException(segment.name() + " has fewer live records than were counted"));
        }
        live.sort(Comparator.comparingLong(ShardRecord::location));
        return Optional.of(live);
    }

    private boolean lacksRecords(Segment segment, List<ShardRecord> found) {
        return found.stream().mapToLong(ShardRecord::size).sum() < index.liveBytesOf(segment);
    }

    private Optional<List<SegmentEntry>> entriesIfActive(Segment segment) {
        lock.lock();
        try {
            return segment == log.active() ? Optional.of(log.activeEntries()) : Optional.empty();
        } finally {
            lock.unlock();
        }
    }
}
