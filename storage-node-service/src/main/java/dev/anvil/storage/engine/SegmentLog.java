package dev.anvil.storage.engine;

import dev.anvil.model.DriveId;
import dev.anvil.storage.engine.SpareSegments.TakenFile;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.disk.ZeroFiller;
import dev.anvil.storage.engine.segment.DeadRanges;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.RecordType;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.SegmentEntry;
import dev.anvil.storage.engine.segment.SegmentFooter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The segments of a drive, and the end to which records are appended. Appending and dropping require the drive's lock;
 * looking up a segment does not.
 */
final class SegmentLog {
    private static final int SMALL_RECORD = 128 << 10;
    private static final int ZEROS_PER_SMALL_BYTE = 8;

    private final DriveDirectory directory;
    private final DriveId drive;
    private final DriveSettings settings;
    private final RandomGenerator random;
    private final SpareSegments spares;

    /** The segments by their keys. */
    private final ConcurrentMap<Integer, Segment> segments = new ConcurrentHashMap<>();

    /** The keys of all files, including those that are unreadable or are being removed. */
    private final Set<Integer> usedKeys = new HashSet<>();

    private final Set<Segment> stale = new HashSet<>();

    /** What has died since the last pass of the {@link Wiper} began. */
    private final Map<Segment, DeadRanges> deadRanges = new LinkedHashMap<>();

    /** What the current pass still has to overwrite. Only the thread that wipes and drops segments uses it. */
    private final SequencedMap<Segment, DeadRanges> rangesToWipe = new LinkedHashMap<>();

    private volatile int lastNumber;
    private boolean activeFileWasUsed;
    private @Nullable Segment active;
    private SegmentFooter footer = new SegmentFooter();
    private long zeroedUpTo;
    private long smallBytes;

    SegmentLog(
            DriveDirectory directory,
            DriveId drive,
            DriveSettings settings,
            RandomGenerator random,
            SpareSegments spares) {
        this.directory = directory;
        this.drive = drive;
        this.settings = settings;
        this.random = random;
        this.spares = spares;
    }

    /** Adds a full segment that was found at start. */
    void adopt(Segment segment) {
        segments.put(segment.key(), segment);
    }

    /** Notes a file that was found at start, whether it is readable or not. */
    void reserveFile(int number) throws IOException {
        if (!usedKeys.add(Segment.keyOf(number))) {
            throw new IOException(Segment.nameOf(number) + " was deleted long ago and has been put back: remove it");
        }
        reserveNumber(number);
    }

    int lastNumber() {
        return lastNumber;
    }

    /** Excludes a number from being used again, because a file with that name exists or existed. */
    void reserveNumber(int number) {
        lastNumber = Math.max(lastNumber, number);
    }

    @Nullable
    Segment find(int key) {
        return segments.get(key);
    }

    Collection<Segment> all() {
        return segments.values();
    }

    @Nullable
    Segment active() {
        return active;
    }

    /** Counts a record as live. */
    void countLive(long location) {
        segmentOf(location).addLive(RecordLocation.sizeOf(location));
    }

    /** Counts a record as dead. */
    void countDead(long location) {
        segmentOf(location).addLive(-RecordLocation.sizeOf(location));
        addDeadRecord(location);
    }

    /** Lets the next pass of the {@link Wiper} overwrite a record, which must not be needed after a crash either. */
    void addDeadRecord(long location) {
        RecordLocation record = RecordLocation.unpack(location);
        addDeadRange(segmentOf(location), record.offset(), record.offset() + record.size());
    }

    void addDeadRange(Segment segment, long from, long upTo) {
        if (from < upTo) {
            deadRanges.computeIfAbsent(segment, _ -> new DeadRanges()).add(from, upTo);
        }
    }

    /**
     * Hands all dead ranges to a pass of the {@link Wiper}. Returns the number of the first segment that may record a
     * deletion which this pass does not cover.
     */
    int beginWipe() throws IOException {
        Segment current = active;
        if (current != null && (activeFileWasUsed || deadRanges.containsKey(current))) {
            // Only complete segments are overwritten. Completing one also cuts off the earlier content of its file.
            roll();
            if (current.end() < settings.segmentBytes() / 4) {
                // Without compaction, a quiet drive would gain a small file in each pass.
                markStale(current);
            }
        }
        rangesToWipe.putAll(deadRanges);
        deadRanges.clear();
        return segments.values().stream()
                .filter(segment -> segment == active || segment.hasPendingDeletions())
                .mapToInt(Segment::number)
                .min()
                .orElse(lastNumber + 1);
    }

    /** Returns the next segment of the current pass with its ranges, or null at the end. Needs no lock. */
    Map.@Nullable Entry<Segment, DeadRanges> takeRangesToWipe() {
        return rangesToWipe.pollFirstEntry();
    }

    Segment segmentOf(long location) {
        Segment segment = segments.get(RecordLocation.segmentOf(location));
        if (segment == null) {
            throw new IllegalStateException(
                    "a segment with live records is missing: " + RecordLocation.unpack(location));
        }
        return segment;
    }

    /** Appends a record. It is durable after the next sync of the active segment. */
    RecordLocation append(RecordHeader header, ByteBuffer... payload) throws IOException {
        int size = header.recordSize();
        Segment segment = segmentWithSpaceFor(size);
        long position = segment.end();
        prepareZeros(segment, position + size, size);
        ByteBuffer[] buffers = new ByteBuffer[payload.length + 2];
        buffers[0] = header.encode(segment.salt(), position);
        System.arraycopy(payload, 0, buffers, 1, payload.length);
        buffers[payload.length + 1] = ByteBuffer.allocate(size - RecordHeader.SIZE - header.length());
        segment.file().write(position, buffers);
        segment.endAt(position + size);
        footer.add(SegmentEntry.of(header, position));
        return new RecordLocation(segment.key(), position, size);
    }

    /** Completes the active segment; the next append starts another one. */
    void roll() throws IOException {
        Segment full = active;
        if (full != null) {
            footer.writeTo(full);
            active = null;
        }
    }

    /** Discards the active segment without writing a footer, if it is dead and about to be dropped. */
    void abandonActive() {
        active = null;
    }

    /** Returns the segments that may contain older copies of records, see {@link Segment#isStale()}. */
    Set<Segment> staleSegments() {
        return stale;
    }

    void markStale(Segment segment) {
        segment.markStale();
        stale.add(segment);
    }

    /**
     * Drops a dead segment. Call it without the lock. Its file is kept for reuse, or deleted after the last reader has
     * released it.
     */
    void drop(Segment segment) throws IOException {
        segments.remove(segment.key());
        boolean unread = segment.closeUnlessRead();
        // As a spare file, the segment would escape the current pass.
        boolean mustBeWiped = rangesToWipe.remove(segment) != null;
        if (unread && !mustBeWiped && !segment.isDamaged() && spares.canKeepMore()) {
            spares.keep(segment.name(), segment.end());
        } else {
            directory.delete(segment.name());
            directory.syncDirectory();
        }
    }

    /** Called with the lock after the file is removed. No deletion record has to be kept for this segment any more. */
    void forget(Segment segment) {
        usedKeys.remove(segment.key());
        stale.remove(segment);
        deadRanges.remove(segment);
        segments.values().forEach(other -> other.segmentsWithDeletedShards().remove(segment.number()));
    }

    /** Returns the space that the segments occupy on the drive. */
    long bytes() {
        return segments.values().stream().mapToLong(Segment::end).sum();
    }

    void close() throws IOException {
        IOException failure = null;
        for (Segment segment : segments.values()) {
            try {
                segment.release();
            } catch (IOException e) {
                // A single open file would keep a dead disk from being unmounted.
                failure = e;
            }
        }
        segments.clear();
        active = null;
        if (failure != null) {
            throw failure;
        }
    }

    private Segment segmentWithSpaceFor(int size) throws IOException {
        Segment current = active;
        // Nothing is appended to a file that has lost data.
        if (current != null
                && (current.end() + size > settings.segmentBytes() || footer.isFull() || current.isDamaged())) {
            roll();
            current = null;
        }
        if (current == null) {
            current = begin(size);
            active = current;
        }
        return current;
    }

    /** Creates a segment and makes it durable with its header before the first record is written. */
    private Segment begin(int firstRecordSize) throws IOException {
        int number = lastNumber + 1;
        while (number <= Segment.MAX_NUMBER && usedKeys.contains(Segment.keyOf(number))) {
            number++;
        }
        if (number > Segment.MAX_NUMBER) {
            throw new IOException("this drive has no segment numbers left: replace it with an empty one");
        }
        long salt = random.nextLong();
        DriveFile file = newFile(Segment.nameOf(number), segmentHeader(number).encode(salt, 0), firstRecordSize);
        Segment segment = new Segment(number, salt, file, RecordHeader.SIZE);
        segments.put(segment.key(), segment);
        usedKeys.add(segment.key());
        lastNumber = number;
        footer = new SegmentFooter();
        return segment;
    }

    private DriveFile newFile(String name, ByteBuffer beginning, int firstRecordSize) throws IOException {
        TakenFile spare = spares.renameTo(name, beginning);
        zeroedUpTo = spare == null ? RecordHeader.SIZE : spare.file().size();
        boolean large = firstRecordSize > Math.min(SMALL_RECORD, settings.segmentBytes() / 32);
        if (spare == null && large && spares.allocate()) {
            spare = spares.renameTo(name, beginning);
        }
        activeFileWasUsed = spare != null && spare.used();
        DriveFile file = spare != null ? spare.file() : directory.create(name);
        try {
            if (spare == null) {
                file.write(0, beginning);
                file.sync();
            }
            directory.syncDirectory();
            return file;
        } catch (IOException e) {
            file.close();
            directory.delete(name);
            throw e;
        }
    }

    RecordHeader segmentHeader(int number) {
        return new RecordHeader(
                RecordType.SEGMENT,
                drive.value().getMostSignificantBits(),
                drive.value().getLeastSignificantBits(),
                number,
                0,
                0,
                RecordHeader.crcOf());
    }

    /**
     * A sync that changes the file size requires a commit of the file system's journal and costs seven times as much,
     * so space is preallocated with zeros. The amount depends on how much was written recently in small records; from
     * half a segment on, the next segment is preallocated as a whole. A single deletion among large records does not
     * justify writing megabytes of zeros, which would also force the large records through the page cache.
     */
    private void prepareZeros(Segment segment, long upTo, int recordSize) throws IOException {
        smallBytes = recordSize > SMALL_RECORD ? smallBytes / 2 : smallBytes + recordSize;
        if (smallBytes > settings.segmentBytes() / 2) {
            spares.request();
        }
        if (upTo <= zeroedUpTo) {
            return;
        }
        long wanted = Math.min(settings.zeroAheadBytes(), smallBytes * ZEROS_PER_SMALL_BYTE);
        long ahead = Math.min(wanted, settings.segmentBytes() - upTo);
        zeroedUpTo = upTo + Math.max(0, ahead);
        ZeroFiller.write(upTo, zeroedUpTo, segment.file()::prepare);
    }
}
