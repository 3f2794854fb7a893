package dev.anvil.storage.engine;

import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.index.IndexException;
import dev.anvil.storage.engine.segment.RecordType;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.Segment.Flag;
import dev.anvil.storage.engine.segment.SegmentEntry;
import dev.anvil.storage.engine.segment.SegmentScan;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The segments in which a start has found damage. Their unrecognized bytes may be records of live objects, and may
 * become readable again, for example after a cable was replaced or a better copy of the disk was made. Therefore a held
 * segment is not truncated, compacted or dropped, and only records that are known to be dead are wiped in it.
 *
 * <p>Each start reads the held segments again, and rebuilds the index only if one has records that the index lacks. A
 * segment is released to compaction after a week, if a last reading finds nothing new and the drive has no incomplete
 * shard any more. Only the catalogue removes incomplete shards, when it has replaced them or does not need them.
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
        segment.hold(clock.instant());
        held.add(segment);
    }

    void holdUnopenable(Segment segment) {
        hold(segment);
        unopenable.add(segment);
    }

    /** Takes over a segment that an earlier start has held. Rejects the index if more of it is readable now. */
    void resume(Segment segment) throws IOException {
        held.add(segment);
        examine(segment);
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
            if (!unopenable.contains(segment)
                    && clock.instant().isAfter(segment.heldSince().plus(HOLD_TIME))
                    && !hasIncompleteShards()) {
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
            if (file == null) {
                unopenable.add(segment);
            } else if (hasUnknownRecords(segment, file.size())) {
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
