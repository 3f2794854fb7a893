package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.index.IndexException;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.SegmentEntry;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Drops segments without live records, in rounds. A round marks its segments, removes them from the rows of the shards
 * that their footers name, makes a checkpoint, and then removes the files.
 *
 * <p>This makes deletion records in other segments obsolete a little before the deleted records are gone. A round is
 * therefore completed before the next one begins, also after a restart.
 */
final class DeadSegments {
    private static final int SEGMENTS_PER_ROUND = 16;
    private static final int SHARDS_PER_UPDATE = 256;

    private final SegmentTable segments;
    private final SegmentLog log;
    private final ShardIndex index;
    private final RecordReader records;
    private final Wiper wiper;
    private final DriveHealth health;
    private final Pacer pacer;

    DeadSegments(
            SegmentTable segments,
            SegmentLog log,
            ShardIndex index,
            RecordReader records,
            Wiper wiper,
            DriveHealth health,
            Pacer pacer) {
        this.segments = segments;
        this.log = log;
        this.index = index;
        this.records = records;
        this.wiper = wiper;
        this.health = health;
        this.pacer = pacer;
    }

    /** Returns false if there was nothing to drop, or the drive is being closed. */
    boolean dropSome() {
        if (marked().isEmpty()) {
            index.update(update -> segments.highest(SegmentTable.DEAD, log::isSettled, SEGMENTS_PER_ROUND)
                    .forEach(segment -> update.set(segment, Segment.Flag.DROPPING, true)));
        }
        List<Segment> round = marked();
        if (round.isEmpty() || !round.stream().allMatch(this::forget)) {
            return false;
        }
        health.requireWritable();
        // A disk that is too full for this needs the space all the more. A crash then causes a rebuild.
        index.checkpoint();
        return round.stream().allMatch(this::drop);
    }

    private List<Segment> marked() {
        return segments.highest(SegmentTable.DROPPING, _ -> true, SEGMENTS_PER_ROUND);
    }

    private boolean forget(Segment segment) {
        Set<ShardId> shards = new HashSet<>();
        for (SegmentEntry entry : records.entriesOf(segment)) {
            ShardRecord record = ShardRecord.of(segment, entry);
            IndexedShard shard = index.find(record.shard());
            if (shard.locationOf(record.slot()) == record.location()) {
                throw index.fail(new IndexException(segment.name() + " has more live records than were counted"));
            }
            if (shard.segmentsWithDeadRecords().contains(segment.number())) {
                shards.add(shard.id());
            }
            if (shards.size() == SHARDS_PER_UPDATE) {
                forget(segment, shards);
            }
            if (!pacer.proceed()) {
                return false;
            }
        }
        forget(segment, shards);
        return true;
    }

    private void forget(Segment segment, Set<ShardId> shards) {
        index.update(update -> shards.forEach(shard -> update.forget(shard, segment)));
        shards.clear();
    }

    private boolean drop(Segment segment) {
        health.requireWritable();
        try {
            // As a spare file, the segment would escape the current pass.
            log.drop(segment, !wiper.isWiping(segment));
        } catch (IOException e) {
            throw health.fail("dropping " + segment.name(), e);
        }
        index.update(update -> update.remove(segment));
        return pacer.proceed();
    }
}
