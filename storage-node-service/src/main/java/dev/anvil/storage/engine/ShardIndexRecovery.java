package dev.anvil.storage.engine;

import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.StorageFailure.DriveFull;
import dev.anvil.storage.engine.StorageFailure.DriveRefused;
import dev.anvil.storage.engine.disk.DiskFullException;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.disk.ReadableFile;
import dev.anvil.storage.engine.index.IndexException;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordType;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.Segment.Flag;
import dev.anvil.storage.engine.segment.SegmentEntry;
import dev.anvil.storage.engine.segment.SegmentFooter;
import dev.anvil.storage.engine.segment.SegmentScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Brings the index up to date when a drive is opened, by replaying the records that it does not contain yet. A rebuild
 * is the same replay into an empty index, so it needs little memory, and continues after an interruption.
 *
 * <p>A checkpoint of any age will do, as long as its segments still exist: a later record that changes their meaning is
 * live, and has therefore not been dropped. Any other index is rejected.
 */
final class ShardIndexRecovery {
    private final DriveDirectory directory;
    private final DriveId drive;
    private final SegmentTable segments;
    private final ShardIndex index;
    private final Quarantine quarantine;
    private final ReadErrorClassifier readErrors;
    private final WipeCheckpoint wiped;
    private final Consumer<LoadProgress> listener;

    private final List<String> warnings = new ArrayList<>();

    /** Shards whose seal reached the disk without all of their units, and which were never acknowledged. */
    private final Set<ShardId> torn = new HashSet<>();

    private LoadProgress progress = new LoadProgress(false, 0);
    private boolean hasUnreadableRecords;

    ShardIndexRecovery(
            DriveDirectory directory,
            DriveId drive,
            SegmentTable segments,
            ShardIndex index,
            Quarantine quarantine,
            ReadErrorClassifier readErrors,
            WipeCheckpoint wiped,
            Consumer<LoadProgress> listener) {
        this.directory = directory;
        this.drive = drive;
        this.segments = segments;
        this.index = index;
        this.quarantine = quarantine;
        this.readErrors = readErrors;
        this.wiped = wiped;
        this.listener = listener;
    }

    /** Returns descriptions of the unreadable parts, for operators. */
    List<String> run(int[] segmentNumbers) throws IOException {
        index.load();
        int[] files = Arrays.stream(segmentNumbers).sorted().toArray();
        requireSameSegments(files);
        // The newest segment of the index may have further records.
        int first = Math.max(0, segments.all().size() - 1);
        int count = files.length - first;
        boolean rebuilding = count > (segments.all().isEmpty() ? 1 : 2 * ShardIndex.CHECKPOINT_SEGMENTS);
        for (int i = first; i < files.length; i++) {
            progress = new LoadProgress(rebuilding, (int) (100L * (i - first) / count));
            try (DriveFile file = readErrors.openUnlessDamaged(Segment.nameOf(files[i]))) {
                if (file == null) {
                    ignore(files[i], true);
                } else {
                    replay(files[i], file, i == files.length - 1);
                }
            }
        }
        index.forEachIncomplete(this::abort);
        if (rebuilding) {
            index.checkpoint();
        }
        if (quarantine.size() > 0) {
            warnings.add(quarantine.size() + " shards have missing units");
        }
        segments.all().stream()
                .filter(segment -> segment.is(Flag.UNRECOGNIZED))
                .map(segment -> segment.name() + " has neither a readable header nor a footer, and is ignored")
                .forEach(warnings::add);
        return List.copyOf(warnings);
    }

    private void requireSameSegments(int[] files) throws IOException {
        for (Segment segment : segments.all()) {
            if (Arrays.binarySearch(files, segment.number()) < 0) {
                require(segment.is(Flag.DROPPING), segment.number(), "is missing");
                update(update -> update.remove(segment));
            } else if (segment.is(Flag.UNRECOGNIZED)) {
                try (ReadableFile file = readErrors.openUnlessDamaged(segment.name())) {
                    boolean unreadable = file == null
                            || readHeader(tolerant(file, segment.name())).isEmpty();
                    require(unreadable, segment.number(), "has become readable");
                }
            }
            require(!segment.is(Flag.HELD), segment.number(), "has shards that were unreadable at the last start");
        }
        int last = index.totals().lastSegment;
        for (int number : files) {
            require(number > last || segments.withNumber(number) != null, number, "is not in the index");
        }
    }

    private void require(boolean condition, int segment, String otherwise) {
        if (!condition) {
            throw index.fail(new IndexException(Segment.nameOf(segment) + " " + otherwise));
        }
    }

    private void replay(int number, DriveFile file, boolean isLast) throws IOException {
        String name = Segment.nameOf(number);
        BadBlockTolerantFile bytes = tolerant(file, name);
        Optional<SegmentHeader> header = readHeader(bytes);
        header.ifPresent(found -> requireOurs(name, number, found));
        if (isLast && file.size() <= RecordHeader.SIZE && header.isEmpty() && segments.withNumber(number) == null) {
            // The process ended while it created this segment, so nothing was written to it.
            directory.delete(name);
            directory.syncDirectory();
            return;
        }
        OptionalLong salt =
                header.isPresent() ? OptionalLong.of(header.get().salt()) : saltOfRecords(bytes, file.size());
        if (salt.isEmpty()) {
            ignore(number, !bytes.isFullyReadable());
            return;
        }
        Segment segment = adopt(number, salt.getAsLong());
        if (header.isEmpty()) {
            warnings.add(name + " has no readable header; it was recovered from its records");
            segment.set(Flag.DAMAGED, true);
        }
        if (isLast) {
            // A killed process leaves changes that are not durable, and the index must not be ahead of the log.
            file.truncate(file.size());
            file.sync();
        }
        List<SegmentEntry> listed = isLast
                ? storedFooter(segment, file.size())
                : SegmentFooter.readFrom(bytes, file.size(), segment.salt());
        if (listed == null) {
            scan(segment, file, isLast);
        } else {
            add(segment, listed, file.size() - SegmentFooter.recordSize(listed.size()));
        }
    }

    private void ignore(int number, boolean mayBecomeReadable) throws IOException {
        Segment segment = adopt(number, 0);
        segment.set(Flag.UNRECOGNIZED, true);
        segment.set(Flag.HELD, mayBecomeReadable);
        hasUnreadableRecords |= mayBecomeReadable;
        add(segment, List.of(), RecordHeader.SIZE);
    }

    private Segment adopt(int number, long salt) throws IOException {
        Segment segment = segments.withKey(Segment.keyOf(number));
        if (segment == null) {
            segment = new Segment(number, salt);
            segments.add(segment);
        } else if (segment.number() != number) {
            throw new IOException(segment.name() + " was deleted long ago and has been put back: remove it");
        }
        require(segment.salt() == salt, number, "is not the file that was indexed");
        return segment;
    }

    private record SegmentHeader(RecordHeader record, long salt) {}

    /**
     * The header contains nothing that is not also in the name and the other records. The first record is the most
     * reliable source: in a reused file the footer may still be that of the earlier segment.
     */
    private static OptionalLong saltOfRecords(ReadableFile file, long size) throws IOException {
        ByteBuffer first = ByteBuffer.allocate(RecordHeader.SIZE);
        file.read(RecordHeader.SIZE, first);
        OptionalLong salt = RecordHeader.saltAt(RecordHeader.SIZE, first.flip());
        return salt.isPresent() ? salt : SegmentFooter.saltIn(file, size);
    }

    private static Optional<SegmentHeader> readHeader(ReadableFile file) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(RecordHeader.SIZE);
        file.read(0, buffer);
        buffer.flip();
        if (buffer.remaining() < RecordHeader.SIZE) {
            return Optional.empty();
        }
        long salt = RecordHeader.saltOf(buffer);
        RecordHeader record = RecordHeader.decode(buffer, salt, 0);
        return record == null || record.type() != RecordType.SEGMENT
                ? Optional.empty()
                : Optional.of(new SegmentHeader(record, salt));
    }

    private void requireOurs(String name, int number, SegmentHeader header) {
        RecordHeader record = header.record();
        if (record.idHigh() != drive.value().getMostSignificantBits()
                || record.idLow() != drive.value().getLeastSignificantBits()
                || record.number() != number) {
            throw new DriveRefused(name + " was written by a different drive from " + drive
                    + ": move the folder of a drive as a whole, and do not mix it with another");
        }
    }

    private BadBlockTolerantFile tolerant(ReadableFile file, String name) {
        return new BadBlockTolerantFile(file, name, readErrors);
    }

    /**
     * Bypasses the page cache, which may contain data that a failed sync did not write. Such copies would count as
     * valid, and their originals would be deleted.
     */
    private BadBlockTolerantFile openStored(Segment segment) throws IOException {
        return tolerant(directory.openUncached(segment.name()), segment.name());
    }

    private @Nullable List<SegmentEntry> storedFooter(Segment segment, long size) throws IOException {
        try (ReadableFile stored = openStored(segment)) {
            return SegmentFooter.readFrom(stored, size, segment.salt());
        }
    }

    private void scan(Segment segment, DriveFile file, boolean isLast) throws IOException {
        long size = file.size();
        SegmentScan scan;
        boolean fullyReadable;
        try (BadBlockTolerantFile stored = openStored(segment)) {
            scan = SegmentScan.of(stored, size, segment.salt());
            fullyReadable = stored.isFullyReadable();
        }
        if (!fullyReadable) {
            // The file is not truncated at unreadable places, because they may be readable later.
            warnings.add(segment.name() + " has unreadable areas");
            hasUnreadableRecords = true;
            segment.set(Flag.HELD, true);
            segment.set(Flag.DAMAGED, true);
            add(segment, scan.entries(), size);
            return;
        }
        // A crash leaves gaps among the last writes, which is no reason to alert an operator.
        if (isLast ? scan.hasLostSyncedBytes() : scan.brokenBytes() > 0) {
            warnings.add(segment.name() + " has " + scan.brokenBytes() + " unrecognized bytes between records");
        }
        if (isLast) {
            add(segment, scan.entries(), scan.end());
            finish(segment, file, scan.entries());
        } else {
            add(segment, scan.entries(), size);
        }
    }

    /** Adds those records of a segment that the index does not contain yet. */
    private void add(Segment segment, List<SegmentEntry> entries, long end) {
        long indexed = segment.indexedEnd();
        require(indexed <= end, segment.number(), "has lost records at its end");
        segment.endAt(end);
        Iterator<SegmentEntry> added =
                entries.stream().filter(entry -> entry.offset() >= indexed).iterator();
        while (added.hasNext()) {
            update(update -> update.takeFrom(added, entry -> {
                skipTo(update, segment, entry.offset());
                update.add(segment, entry, segment.number() >= wiped.segment());
            }));
        }
        if (segment.indexedEnd() < end || segment.is(Flag.HELD)) {
            update(update -> skipTo(update, segment, end));
        }
    }

    /** The bytes between the known records belong to torn or damaged ones, or to an earlier use of the file. */
    private static void skipTo(IndexUpdate update, Segment segment, long offset) {
        if (!segment.is(Flag.HELD)) {
            update.addDeadRange(segment, Math.max(RecordHeader.SIZE, segment.indexedEnd()), offset);
        }
        update.advance(segment, offset);
    }

    /** Writes the missing footer of the last segment, without records that would look like damage to a rebuild. */
    private void finish(Segment segment, DriveFile file, List<SegmentEntry> entries) throws IOException {
        Set<ShardId> sealedHere = entries.stream()
                .filter(entry -> entry.type() != RecordType.UNIT && entry.number() > 0)
                .map(SegmentEntry::shard)
                .collect(Collectors.toSet());
        index.forEachIncomplete(shard -> {
            if (!hasUnreadableRecords && sealedHere.contains(shard.id())) {
                torn.add(shard.id());
            }
        });
        SegmentFooter footer = new SegmentFooter();
        entries.stream().filter(entry -> !torn.contains(entry.shard())).forEach(footer::add);
        // There is no data behind the last record.
        file.truncate(segment.end());
        try {
            footer.writeTo(file, segment.salt(), segment.end());
        } catch (DiskFullException _) {
            // A full drive must open. Until compaction has replaced this segment, its records are found by scans.
            update(update -> update.set(segment, Flag.COMPACT_SOON, true));
        }
    }

    private void abort(IndexedShard shard) {
        if (shard.hasSeal() && !torn.contains(shard.id())) {
            // Bytes that had been durable are corrupt.
            quarantine.add(shard.id());
        }
        update(update -> {
            if (hasUnreadableRecords) {
                // The shard may be complete again when the disk can read all of its records.
                shard.liveRecords().forEach(record -> update.set(segments.of(record.location()), Flag.HELD, true));
            }
            update.abort(shard.id(), !hasUnreadableRecords);
        });
    }

    private void update(Consumer<IndexUpdate> changes) {
        listener.accept(progress);
        index.update(changes);
        if (index.isTooFullToReplay()) {
            throw new DriveFull("drive " + drive + " has no free space for its index: free some space on its disk");
        }
    }
}
