package dev.anvil.storage.engine;

import dev.anvil.model.DriveId;
import dev.anvil.storage.engine.StorageFailure.DriveFull;
import dev.anvil.storage.engine.StorageFailure.DriveRefused;
import dev.anvil.storage.engine.disk.DiskFullException;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.disk.ReadableFile;
import dev.anvil.storage.engine.index.IndexException;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.RecordType;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.Segment.Flag;
import dev.anvil.storage.engine.segment.SegmentEntry;
import dev.anvil.storage.engine.segment.SegmentFooter;
import dev.anvil.storage.engine.segment.SegmentScan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Brings the index up to date when a drive is opened, by replaying the records that it does not contain yet. A rebuild
 * is the same replay into an empty index, so it needs little memory, and continues after an interruption.
 *
 * <p>A checkpoint of any age will do, as long as its segments still exist: a later record that changes their meaning is
 * live, and has therefore not been dropped. Any other index is rejected.
 *
 * <p><b>A start never decides that a shard is garbage.</b> A shard that lacks units or its seal may be an upload that a
 * crash has interrupted. It may as well belong to a live object, and have lost records through a flipped bit or a
 * missing file. The drive cannot tell these apart, so it keeps the shard, serves its intact units, and reports it as
 * damaged when it is asked. The repair or the sweep deletes it after consulting the catalogue.
 *
 * <p>For the same reason, a start {@linkplain HeldSegments holds} a segment with an invalid record, even if a torn
 * write could explain it. It discards only the end of the last segment behind all record headers, which has zeros or
 * the content of an earlier segment.
 */
final class ShardIndexRecovery {
    /** An index that is lost or behind does not know which of the newest segments an earlier start has completed. */
    private static final int MAX_WATCHED = 64;

    private final DriveDirectory directory;
    private final DriveId drive;
    private final SegmentTable segments;
    private final ShardIndex index;
    private final HeldSegments held;
    private final ReadErrorClassifier readErrors;
    private final StoredNumber wiped;
    private final Consumer<LoadProgress> listener;

    private final List<String> damage = new ArrayList<>();
    private boolean watchesListed;
    private LoadProgress progress = new LoadProgress(false, 0);

    ShardIndexRecovery(
            DriveDirectory directory,
            DriveId drive,
            SegmentTable segments,
            ShardIndex index,
            HeldSegments held,
            ReadErrorClassifier readErrors,
            StoredNumber wiped,
            Consumer<LoadProgress> listener) {
        this.directory = directory;
        this.drive = drive;
        this.segments = segments;
        this.index = index;
        this.held = held;
        this.readErrors = readErrors;
        this.wiped = wiped;
        this.listener = listener;
    }

    /** Returns descriptions of the damage that was found, for operators. */
    List<String> run(int[] segmentNumbers) throws IOException {
        index.load();
        int[] files = Arrays.stream(segmentNumbers).sorted().toArray();
        requireSameSegments(files);
        List<Segment> recoveredBefore =
                segments.all().stream().filter(held::needsExamination).toList();
        // The newest segment of the index may have further records.
        int first = Math.max(0, segments.all().size() - 1);
        int count = files.length - first;
        boolean rebuilding = count > (segments.all().isEmpty() ? 1 : 2 * ShardIndex.CHECKPOINT_SEGMENTS);
        for (int i = first; i < files.length; i++) {
            watchesListed = i >= files.length - MAX_WATCHED;
            progress = new LoadProgress(rebuilding, (int) (100L * (i - first) / count));
            replay(files[i], i == files.length - 1);
        }
        for (Segment segment : recoveredBefore) {
            held.resume(segment);
        }
        index.forEachIncomplete(shard -> {
            if (!shard.isStored()) {
                update(update -> update.keep(shard.id()));
            }
            return true;
        });
        if (rebuilding || !damage.isEmpty()) {
            index.checkpoint();
        }
        return List.copyOf(damage);
    }

    private void requireSameSegments(int[] files) {
        for (Segment segment : segments.all()) {
            if (Arrays.binarySearch(files, segment.number()) < 0) {
                require(segment.is(Flag.DROPPING) || segment.is(Flag.UNRECOGNIZED), segment.number(), "is missing");
                update(update -> update.remove(segment));
            }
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

    private void replay(int number, boolean isLast) throws IOException {
        Segment known = segments.withNumber(number);
        if (known != null && known.is(Flag.UNRECOGNIZED)) {
            return;
        }
        try (DriveFile file = readErrors.openUnlessDamaged(Segment.nameOf(number))) {
            if (file == null) {
                holdUnrecognized(number, "cannot be opened", held::holdUnopenable);
            } else if (known == null || !wasScannedBefore(known, file.size())) {
                replay(number, known, file, isLast);
            }
        }
    }

    /** Such a segment has no footer, and the records that were wiped since the scan would look like damage. */
    private static boolean wasScannedBefore(Segment segment, long size) {
        return segment.indexedEnd() == size && (segment.is(Flag.HELD) || segment.is(Flag.COMPACT_SOON));
    }

    private void replay(int number, @Nullable Segment known, DriveFile file, boolean isLast) throws IOException {
        String name = Segment.nameOf(number);
        BadBlockTolerantFile bytes = tolerant(file, name);
        Optional<SegmentHeader> header = readHeader(bytes);
        header.ifPresent(found -> requireOurs(name, number, found));
        if (header.isEmpty() && known == null) {
            replayWithUnknownSalt(number, file, isLast);
            return;
        }
        Segment segment = header.isPresent() ? adopt(number, header.get().salt()) : Objects.requireNonNull(known);
        if (isLast) {
            makeDurable(file);
        }
        List<SegmentEntry> listed = isLast
                ? storedFooter(segment, file.size())
                : SegmentFooter.readFrom(bytes, file.size(), segment.salt());
        if (listed == null) {
            scan(segment, file, isLast && header.isPresent());
        } else {
            if (header.isEmpty()) {
                damage.add(name + " has no readable header");
                segment.set(Flag.DAMAGED, true);
            }
            addListed(segment, listed, file.size());
        }
    }

    /**
     * Takes the salt from the first intact record. The footer is not used: a reused file ends with that of an earlier
     * segment, which lists records that have been overwritten.
     */
    private void replayWithUnknownSalt(int number, DriveFile file, boolean isLast) throws IOException {
        String name = Segment.nameOf(number);
        if (isLast && file.size() <= RecordHeader.SIZE) {
            // The process ended while it created this segment, so nothing was written to it.
            directory.delete(name);
            directory.syncDirectory();
            return;
        }
        OptionalLong salt = SegmentScan.firstSalt(tolerant(file, name), file.size());
        if (salt.isEmpty()) {
            holdUnrecognized(number, "has no readable record", held::hold);
            return;
        }
        scan(adopt(number, salt.getAsLong()), file, false);
    }

    /**
     * A killed process leaves changes that are not durable, and the index must not be ahead of the log. That includes
     * wiped records, which a scan does not find, but which a power failure would bring back.
     */
    private static void makeDurable(DriveFile file) throws IOException {
        file.truncate(file.size());
        file.sync();
    }

    private void holdUnrecognized(int number, String problem, Consumer<Segment> hold) throws IOException {
        Segment segment = adopt(number, 0);
        damage.add(segment.name() + " " + problem);
        segment.set(Flag.UNRECOGNIZED, true);
        hold.accept(segment);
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

    /** @param mayBeTorn whether a crash can explain invalid bytes behind the last sync */
    private void scan(Segment segment, DriveFile file, boolean mayBeTorn) throws IOException {
        makeDurable(file);
        long size = file.size();
        SegmentScan scan;
        boolean damaged;
        try (BadBlockTolerantFile stored = openStored(segment)) {
            scan = SegmentScan.of(stored, size, segment.salt());
            damaged = !stored.isFullyReadable()
                    || (mayBeTorn
                            ? scan.hasLostSyncedBytes() || scan.end() < segment.indexedEnd()
                            : scan.hasBrokenRecords() || scan.end() < size);
        }
        if (damaged) {
            damage.add(segment.name() + " has unreadable or corrupt areas");
        } else if (scan.headersEnd() > size && extend(file, scan.headersEnd())) {
            // The footer belongs behind the record that was cut off, which may have lacked only its padding.
            scan(segment, file, mayBeTorn);
            return;
        }
        if (damaged || scan.headersEnd() > size) {
            held.hold(segment);
            add(segment, scan.entries(), size);
            return;
        }
        if (scan.hasBrokenRecords()) {
            // A crash is the likely cause, so no operator is alerted.
            held.hold(segment);
        } else if (segment.indexedEnd() < scan.end()) {
            held.watch(segment);
        }
        add(segment, scan.entries(), scan.headersEnd());
        if (mayBeTorn) {
            finish(segment, file, scan.entries());
        }
    }

    /** Returns false if the disk is full. */
    private static boolean extend(DriveFile file, long size) throws IOException {
        try {
            file.write(size - 1, ByteBuffer.allocate(1));
            file.sync();
            return true;
        } catch (DiskFullException _) {
            return false;
        }
    }

    /** A footer leaves out the broken records that a start has found. They may have been restored since. */
    private void addListed(Segment segment, List<SegmentEntry> listed, long size) throws IOException {
        long end = size - SegmentFooter.recordSize(listed.size());
        long listedBytes = listed.stream().mapToLong(SegmentEntry::recordSize).sum();
        if (RecordHeader.SIZE + listedBytes == end || segment.indexedEnd() == end) {
            if (watchesListed && segment.indexedEnd() < end) {
                held.watch(segment);
            }
            add(segment, listed, end);
            return;
        }
        held.hold(segment);
        SortedMap<Long, SegmentEntry> byOffset = new TreeMap<>();
        listed.forEach(entry -> byOffset.put(entry.offset(), entry));
        try (ReadableFile stored = openStored(segment)) {
            SegmentScan.of(stored, end, segment.salt()).entries().forEach(entry -> byOffset.put(entry.offset(), entry));
        }
        add(segment, List.copyOf(byOffset.values()), end);
    }

    /** Adds those records of a segment that the index does not contain yet. */
    private void add(Segment segment, List<SegmentEntry> entries, long end) throws IOException {
        long indexed = segment.indexedEnd();
        require(indexed <= end, segment.number(), "has lost records at its end");
        segment.endAt(end);
        boolean wipeDeleted = segment.number() >= wiped.value();
        Iterator<SegmentEntry> added =
                entries.stream().filter(entry -> entry.offset() >= indexed).iterator();
        try {
            while (added.hasNext()) {
                update(update -> update.takeFrom(
                        added,
                        entry -> update.replay(
                                segment, entry, wipeDeleted, earlier -> isBetterCopy(earlier, segment, entry))));
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        if (segment.indexedEnd() < end || segment.is(Flag.HELD)) {
            update(update -> update.advance(segment, end));
        }
    }

    /** Every shard is written under a new id, so two records of one unit differ only if one of them is damaged. */
    private boolean isBetterCopy(long earlier, Segment segment, SegmentEntry later) {
        Segment original = segments.of(earlier);
        RecordLocation location = RecordLocation.unpack(earlier);
        try {
            return original != segment
                    && location.size() == later.recordSize()
                    && !isIntact(segment, later.locationIn(segment))
                    && isIntact(original, location);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isIntact(Segment segment, RecordLocation location) throws IOException {
        ByteBuffer record = ByteBuffer.allocate(location.size());
        try (ReadableFile stored = openStored(segment)) {
            stored.read(location.offset(), record);
        }
        RecordHeader header = RecordHeader.decode(record.flip(), segment.salt(), location.offset());
        return header != null
                && RecordHeader.SIZE + header.length() <= record.remaining()
                && header.matches(record.slice(RecordHeader.SIZE, header.length()));
    }

    /** Writes the missing footer of the last segment. */
    private void finish(Segment segment, DriveFile file, List<SegmentEntry> entries) throws IOException {
        SegmentFooter footer = new SegmentFooter();
        entries.forEach(footer::add);
        // There is no data behind the last record.
        file.truncate(segment.end());
        try {
            footer.writeTo(file, segment.salt(), segment.end());
        } catch (DiskFullException _) {
            // A full drive must open. Until compaction has replaced this segment, its records are found by scans.
            update(update -> update.set(segment, Flag.COMPACT_SOON, true));
        }
    }

    private void update(Consumer<IndexUpdate> changes) {
        listener.accept(progress);
        index.update(changes);
        if (index.isTooFullToReplay()) {
            throw new DriveFull("drive " + drive + " has no free space for its index: free some space on its disk");
        }
    }
}
