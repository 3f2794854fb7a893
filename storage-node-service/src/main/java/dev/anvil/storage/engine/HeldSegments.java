package dev.anvil.storage.engine;

import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.index.IndexException;
import dev.anvil.storage.engine.segment.RecordType;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.Segment.Flag;
import dev.anvil.storage.engine.segment.SegmentEntry;
import dev.anvil.storage.engine.segment.SegmentFooter;
import dev.anvil.storage.engine.segment.SegmentScan;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The segments in which a start has found invalid records. Their unrecognized bytes may be records of live objects, and
 * may become readable again, for example after a cable was replaced or a better copy of the disk was made. Therefore a
 * held segment is neither compacted nor dropped, and only records that are known to be dead are wiped in it.
 *
 * <p>Each start reads the held segments again, and rebuilds the index only if one has records that the index lacks. A
 * segment is released to compaction after a week, if a last reading finds nothing new and the drive has no incomplete
 * shard any more. Only the catalogue removes incomplete shards, when it has replaced them or does not need them.
 *
 * <p>A last segment that has lost its end without a trace looks intact. For the same week, each start therefore checks
 * whether a segment that was completed by an earlier start has been replaced by a better copy.
 */
final class HeldSegments {
    /** An operator has this long to remove the cause of the damage. */
    static final Duration HOLD_TIME = Duration.ofDays(7);

    private final DriveDirectory directory;
    private final ShardIndex index;
    private final ReadErrorClassifier readErrors;
    private final InstantSource clock;
    private final Set<Segment> held = ConcurrentHashMap.newKeySet();

    /** Nothing is known about the content of these held files, so only an operator removes them. */
    private final Set<Segment> unopenable = ConcurrentHashMap.newKeySet();

    /** The value of {@link IndexTotals#shards} with which the index had incomplete shards. Saves searches. */
    private long shardsWhileIncomplete = -1;

    HeldSegments(DriveDirectory directory, ShardIndex index, ReadErrorClassifier readErrors, InstantSource clock) {
        this.directory = directory;
        this.index = index;
        this.readErrors = readErrors;
        this.clock = clock;
    }

    /** The caller stores the segment in the index. */
    void hold(Segment segment) {
        watch(segment);
        segment.set(Flag.HELD, true);
        segment.set(Flag.DAMAGED, true);
        held.add(segment);
    }

    void holdUnopenable(Segment segment) {
        hold(segment);
        unopenable.add(segment);
    }

    /** Notes that this start has completed the segment. The caller stores it in the index. */
    void watch(Segment segment) {
        segment.setRecoveredAt(clock.instant());
    }

    /** Returns whether an earlier start has held the segment, or has completed it in the last week. */
    boolean needsExamination(Segment segment) {
        return segment.is(Flag.HELD) || (isRecent(segment) && !segment.is(Flag.DROPPING));
    }

    /** Takes over a segment from an earlier start. Rejects the index if more of it is readable now. */
    void resume(Segment segment) throws IOException {
        if (segment.is(Flag.HELD)) {
            held.add(segment);
        }
        examine(segment);
    }

    private boolean isRecent(Segment segment) {
        return clock.instant().isBefore(segment.recoveredAt().plus(HOLD_TIME));
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    List<String> warnings() {
        return unopenable.stream()
                .map(segment -> segment.name() + " cannot be opened. If `anvil admin verify --contents` finds no"
                        + " problems, move that file out of the folder and restart the node")
                .sorted()
                .toList();
    }

    /** Releases at most one segment, because each has to be read. */
    void releaseOne() throws IOException {
        for (Segment segment : held) {
            if (!unopenable.contains(segment) && !isRecent(segment) && !hasIncompleteShards()) {
                examine(segment);
                if (!unopenable.contains(segment)) {
                    release(segment);
                }
                return;
            }
        }
    }

    private void release(Segment segment) {
        index.update(update -> {
            update.set(segment, Flag.HELD, false);
            update.set(segment, Flag.UNRECOGNIZED, false);
            update.set(segment, Flag.COMPACT_SOON, true);
        });
        held.remove(segment);
    }

    private boolean hasIncompleteShards() {
        long shards = index.totals().shards;
        if (shards != shardsWhileIncomplete && index.hasKeptShards()) {
            shardsWhileIncomplete = shards;
        }
        return shards == shardsWhileIncomplete;
    }

    private void examine(Segment segment) throws IOException {
        try (DriveFile file = readErrors.openUnlessDamaged(segment.name())) {
            if (file == null && segment.is(Flag.HELD)) {
                unopenable.add(segment);
            } else if (file != null && hasUnknownRecords(segment, file.size())) {
                throw index.fail(new IndexException(segment.name() + " has records that have become readable"));
            }
        }
    }

    private boolean hasUnknownRecords(Segment segment, long size) throws IOException {
        List<SegmentEntry> entries;
        try (var stored =
                new BadBlockTolerantFile(directory.openUncached(segment.name()), segment.name(), readErrors)) {
            if (segment.is(Flag.UNRECOGNIZED)) {
                return SegmentScan.firstSalt(stored, size).isPresent();
            }
            List<SegmentEntry> listed =
                    segment.is(Flag.HELD) ? null : SegmentFooter.readFrom(stored, size, segment.salt());
            if (listed != null && size - SegmentFooter.recordSize(listed.size()) == segment.end()) {
                // The file has the footer with which it was indexed.
                return false;
            }
            entries = SegmentScan.of(stored, size, segment.salt()).entries();
        }
        // The index forgets a shard at once if its deletion is in the same segment as its records.
        var deletedHere = entries.stream()
                .filter(entry -> entry.type() == RecordType.DELETE)
                .map(SegmentEntry::shard)
                .collect(Collectors.toSet());
        return entries.stream()
                .filter(entry -> !deletedHere.contains(entry.shard()))
                .map(entry -> ShardRecord.of(segment, entry))
                .anyMatch(record -> {
                    IndexedShard shard = index.find(record.shard());
                    return !shard.isDeleted() && shard.locationOf(record.slot()) == 0;
                });
    }
}
