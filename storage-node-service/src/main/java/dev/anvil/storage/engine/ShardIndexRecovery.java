package dev.anvil.storage.engine;

import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.StorageFailure.DriveRefused;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.disk.ReadableFile;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.RecordType;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.SegmentEntry;
import dev.anvil.storage.engine.segment.SegmentFooter;
import dev.anvil.storage.engine.segment.SegmentScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the index from the segments at start, newest record first. A deletion is therefore found before the records
 * that it deletes, and the first copy of a record is the one that counts. Everything else that may still have
 * content is left to the {@link Wiper}.
 */
final class ShardIndexRecovery {
    private final DriveDirectory directory;
    private final DriveId drive;
    private final SegmentLog log;
    private final ShardIndex index;
    private final Quarantine quarantine;
    private final ReadErrorClassifier readErrors;
    private final WipeCheckpoint wiped;

    private final Map<ShardId, Segment> deletedIn = new HashMap<>();
    private final Map<ShardId, RecoveredShard> found = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();

    private @Nullable Unfinished unfinished;
    private boolean hasUnreadableRecords;

    /** The segment that was being written when the process ended. */
    private record Unfinished(Segment segment, List<SegmentEntry> entries) {}

    ShardIndexRecovery(
            DriveDirectory directory,
            DriveId drive,
            SegmentLog log,
            ShardIndex index,
            Quarantine quarantine,
            ReadErrorClassifier readErrors,
            WipeCheckpoint wiped) {
        this.directory = directory;
        this.drive = drive;
        this.log = log;
        this.index = index;
        this.quarantine = quarantine;
        this.readErrors = readErrors;
        this.wiped = wiped;
    }

    void run() throws IOException {
        // The last segments may have been dropped. With their numbers, new deletions would count as wiped.
        log.reserveNumber(wiped.segment() - 1);
        List<Integer> numbers = directory.list().stream()
                .map(Segment::numberOf)
                .filter(number -> number > 0)
                .sorted(Comparator.reverseOrder())
                .toList();
        for (int number : numbers) {
            log.reserveFile(number);
            read(number, number == numbers.getFirst());
        }
        Set<ShardId> incomplete = new HashSet<>();
        found.forEach((shard, parts) -> {
            Optional<ShardRecordLocations> records = parts.records();
            if (records.isPresent()) {
                add(shard, records.get());
                return;
            }
            // A shard may be complete again when the disk can read all of its records.
            if (hasUnreadableRecords) {
                parts.forEachRecord(location -> log.segmentOf(location).setHeld(true));
            } else {
                parts.forEachUnit(log::addDeadRecord);
            }
            if (parts.isSealed()) {
                if (unfinished != null && parts.isSealedIn(unfinished.segment())) {
                    // The write order on the drive is undefined, and this shard was never acknowledged.
                    incomplete.add(shard);
                } else {
                    // Bytes that had been durable are corrupt.
                    quarantine.add(shard);
                }
            }
        });
        if (quarantine.size() > 0) {
            warnings.add(quarantine.size() + " shards have missing units");
        }
        if (unfinished != null) {
            finish(unfinished, incomplete);
        }
    }

    /** Writes the missing footer of the segment, without records that would look like damage at the next start. */
    private static void finish(Unfinished unfinished, Set<ShardId> incomplete) throws IOException {
        SegmentFooter footer = new SegmentFooter();
        unfinished.entries().stream()
                .filter(entry -> !incomplete.contains(entry.shard()))
                .forEach(footer::add);
        footer.writeTo(unfinished.segment());
    }

    /** Describes the unreadable parts, for operators. */
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    private void read(int number, boolean isLast) throws IOException {
        DriveFile file = directory.open(Segment.nameOf(number));
        Optional<Segment> segment;
        try {
            segment = identify(number, file, isLast);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
        if (segment.isEmpty()) {
            file.close();
            return;
        }
        // From here on, the log closes the file.
        log.adopt(segment.get());
        collect(segment.get(), entriesOf(segment.get(), isLast));
    }

    /** Returns empty if the file contains no records that could be read. */
    private Optional<Segment> identify(int number, DriveFile file, boolean isLast) throws IOException {
        String name = Segment.nameOf(number);
        BadBlockTolerantFile bytes = new BadBlockTolerantFile(file, name, readErrors);
        Optional<SegmentHeader> header = readHeader(bytes);
        if (isLast && file.size() <= RecordHeader.SIZE && header.isEmpty()) {
            // The process ended while it created this segment, so nothing was written to it.
            directory.delete(name);
            directory.syncDirectory();
            return Optional.empty();
        }
        OptionalLong salt =
                header.isPresent() ? OptionalLong.of(header.get().salt()) : saltOfRecords(bytes, file.size());
        if (salt.isEmpty()) {
            warnings.add(name + " has neither a readable header nor a footer, and is ignored");
            hasUnreadableRecords |= !bytes.isFullyReadable();
            return Optional.empty();
        }
        Segment segment = new Segment(number, salt.getAsLong(), file, file.size());
        if (header.isPresent()) {
            requireOurs(name, number, header.get());
        } else {
            warnings.add(name + " has no readable header; it was recovered from its records");
            segment.markDamaged();
        }
        return Optional.of(segment);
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

    private List<SegmentEntry> entriesOf(Segment segment, boolean isLast) throws IOException {
        ReadableFile bytes = new BadBlockTolerantFile(segment.file(), segment.name(), readErrors);
        List<SegmentEntry> listed = SegmentFooter.readFrom(bytes, segment.file().size(), segment.salt());
        if (listed == null) {
            return scan(segment, isLast);
        }
        // The footer does not count as dead space.
        segment.endAt(segment.file().size() - SegmentFooter.recordSize(listed.size()));
        addGaps(segment, listed);
        return listed;
    }

    /** The bytes between the known records belong to torn or damaged ones, or to an earlier use of the file. */
    private void addGaps(Segment segment, List<SegmentEntry> entries) {
        long end = RecordHeader.SIZE;
        for (SegmentEntry entry : entries) {
            log.addDeadRange(segment, end, entry.offset());
            end = entry.end();
        }
        log.addDeadRange(segment, end, segment.end());
    }

    private List<SegmentEntry> scan(Segment segment, boolean isLast) throws IOException {
        SegmentScan scan;
        boolean fullyReadable;
        // Bypasses the page cache, which may contain data that a failed sync did not write. Such copies would count as
        // valid, and their originals would be deleted.
        try (BadBlockTolerantFile stored =
                new BadBlockTolerantFile(directory.openUncached(segment.name()), segment.name(), readErrors)) {
            scan = SegmentScan.of(segment, stored);
            fullyReadable = stored.isFullyReadable();
        }
        if (!fullyReadable) {
            // The file is not truncated at unreadable places, because they may be readable later.
            warnings.add(segment.name() + " has unreadable areas");
            hasUnreadableRecords = true;
            segment.setHeld(true);
            segment.markDamaged();
        } else if (isLast) {
            // There is no data behind the last record.
            segment.endAt(scan.end());
            segment.file().truncate(scan.end());
            unfinished = new Unfinished(segment, scan.entries());
        }
        if (fullyReadable && scan.brokenBytes() > 0) {
            warnings.add(segment.name() + " has " + scan.brokenBytes() + " unrecognized bytes between records");
        }
        if (fullyReadable) {
            addGaps(segment, scan.entries());
        }
        return scan.entries();
    }

    private void collect(Segment segment, List<SegmentEntry> entries) {
        for (SegmentEntry entry : entries.reversed()) {
            ShardId shard = entry.shard();
            Segment deletionSegment = deletedIn.get(shard);
            if (entry.type() == RecordType.DELETE) {
                deletedIn.putIfAbsent(shard, segment);
                segment.addDeletion();
            } else if (deletionSegment != null) {
                deletionSegment.addSegmentWithDeletedShards(segment.number());
                if (deletionSegment.number() >= wiped.segment()) {
                    log.addDeadRange(segment, entry.offset(), entry.end());
                }
            } else if (entry.type() == RecordType.LAST_UNIT && entry.number() == 0) {
                collectSingle(segment, shard, entry);
            } else if (!found.computeIfAbsent(shard, _ -> new RecoveredShard()).add(entry, segment)) {
                addOlderCopy(segment, entry);
            }
        }
    }

    private void collectSingle(Segment segment, ShardId shard, SegmentEntry entry) {
        if (index.contains(shard)) {
            addOlderCopy(segment, entry);
        } else {
            add(
                    shard,
                    ShardRecordLocations.ofSingle(
                            entry.total(), entry.locationIn(segment).pack()));
        }
    }

    private void addOlderCopy(Segment segment, SegmentEntry entry) {
        log.markStale(segment);
        log.addDeadRange(segment, entry.offset(), entry.end());
    }

    private void add(ShardId shard, ShardRecordLocations records) {
        index.add(shard, records);
        records.forEach(log::countLive);
    }

    /** The records of a shard that recovery has found so far, from the last to the first. */
    private static final class RecoveredShard {
        private long[] units = new long[4];
        private long seal;
        private int sealedUnits = -1;
        private long length;

        /** Returns false if a newer copy of the record was found before. */
        boolean add(SegmentEntry entry, Segment segment) {
            long location = entry.locationIn(segment).pack();
            return switch (entry.type()) {
                case UNIT -> addUnit(entry.number(), location);
                case LAST_UNIT -> {
                    boolean isNew = addUnit(entry.number(), location);
                    yield addSeal(entry.number() + 1, entry.total(), location) && isNew;
                }
                case SEAL -> addSeal(entry.number(), entry.total(), location);
                case SEGMENT, FOOTER, DELETE ->
                    throw new IllegalArgumentException("invalid record of a shard: " + entry);
            };
        }

        boolean isSealed() {
            return sealedUnits >= 0;
        }

        boolean isSealedIn(Segment segment) {
            return isSealed() && RecordLocation.segmentOf(seal) == segment.key();
        }

        /** Returns the records if the shard is sealed and complete. */
        Optional<ShardRecordLocations> records() {
            if (!isSealed() || sealedUnits > units.length) {
                return Optional.empty();
            }
            long[] records = Arrays.copyOf(units, sealedUnits + 1);
            records[sealedUnits] = seal;
            boolean complete = Arrays.stream(records).allMatch(location -> location != 0);
            return complete ? Optional.of(new ShardRecordLocations(length, records)) : Optional.empty();
        }

        void forEachRecord(LongConsumer action) {
            forEachUnit(action);
            if (isSealed()) {
                action.accept(seal);
            }
        }

        void forEachUnit(LongConsumer action) {
            Arrays.stream(units).filter(location -> location != 0).forEach(action);
        }

        private boolean addUnit(int stripe, long location) {
            if (stripe >= units.length) {
                units = Arrays.copyOf(units, Math.max(stripe + 1, units.length * 2));
            }
            if (units[stripe] != 0) {
                return false;
            }
            units[stripe] = location;
            return true;
        }

        private boolean addSeal(int count, long total, long location) {
            if (isSealed()) {
                return false;
            }
            sealedUnits = count;
            length = total;
            seal = location;
            return true;
        }
    }
}
