package dev.anvil.storage.engine;

import dev.anvil.model.DriveId;
import dev.anvil.storage.engine.SegmentFiles.SharedFile;
import dev.anvil.storage.engine.SpareSegments.TakenFile;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.disk.ZeroFiller;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.RecordType;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.SegmentEntry;
import dev.anvil.storage.engine.segment.SegmentFooter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The end of the log, to which records are appended. Requires the drive's lock, unless a method says otherwise. */
final class SegmentLog implements AutoCloseable {
    private static final int SMALL_RECORD = 128 << 10;
    private static final int ZEROS_PER_SMALL_BYTE = 8;

    /** With shorter runs, seeks take more than a third of the time of a read. */
    private static final int MIN_RUN_BYTES = 2 << 20;

    private final DriveDirectory directory;
    private final DriveId drive;
    private final DriveSettings settings;
    private final RandomGenerator random;
    private final SpareSegments spares;
    private final SegmentTable segments;
    private final SegmentFiles files;
    private final StoredNumber newest;

    private List<LogEvent> unindexed = new ArrayList<>();
    private volatile int lastNumber;
    private volatile @Nullable Segment active;
    private @Nullable SharedFile activeFile;
    private boolean activeFileWasUsed;
    private SegmentFooter footer = new SegmentFooter();
    private volatile long initialFileBytes;
    private long zeroedUpTo;
    private long smallBytes;
    private long interruptedRuns;

    SegmentLog(
            DriveDirectory directory,
            DriveId drive,
            DriveSettings settings,
            RandomGenerator random,
            SpareSegments spares,
            SegmentTable segments,
            SegmentFiles files,
            StoredNumber newest) {
        this.directory = directory;
        this.drive = drive;
        this.settings = settings;
        this.random = random;
        this.spares = spares;
        this.segments = segments;
        this.files = files;
        this.newest = newest;
        lastNumber = newest.value();
    }

    int lastNumber() {
        return lastNumber;
    }

    /** Excludes a number from being used again, because a file with that name exists or existed. */
    void reserveNumber(int number) {
        lastNumber = Math.max(lastNumber, number);
    }

    /** Needs no lock. */
    @Nullable
    Segment active() {
        return active;
    }

    /** Returns the empty bytes of spare files, including the one that became the active segment. Needs no lock. */
    long preparedBytes() {
        Segment current = active;
        return spares.bytes() + (current == null ? 0 : Math.max(0, initialFileBytes - current.end()));
    }

    /** There must be an active segment. */
    SharedFile activeFile() {
        return Objects.requireNonNull(activeFile);
    }

    List<SegmentEntry> activeEntries() {
        return footer.entries();
    }

    /** Returns whether the file of the active segment may still contain records of an earlier one. */
    boolean activeFileWasUsed() {
        return activeFileWasUsed;
    }

    /** Returns whether a segment is complete and all of its records are in the index. Needs no lock. */
    boolean isSettled(Segment segment) {
        return segment != active && segment.isIndexed();
    }

    /** Notes that the last record costs its readers a seek, which sorting the segment would save. */
    void noteInterruptedRun() {
        if (directory.isRotating()
                && ++interruptedRuns * MIN_RUN_BYTES > Math.max(settings.segmentBytes(), RunWriter.RUN_BYTES)) {
            Objects.requireNonNull(active).set(Segment.Flag.FRAGMENTED, true);
        }
    }

    /** Returns the events since the last call. */
    List<LogEvent> takeEvents() {
        List<LogEvent> events = unindexed;
        unindexed = new ArrayList<>();
        return events;
    }

    /** Appends a record. It is durable after the next sync of the active segment. */
    RecordLocation append(RecordHeader header, ByteBuffer... payload) throws IOException {
        int size = header.recordSize();
        Segment segment = segmentWithSpaceFor(size);
        long position = segment.end();
        // The short end of a long shard does not indicate small writes, and the zeros would double its cost.
        if (header.number() == 0 || size > SMALL_RECORD) {
            prepareZeros(position + size, size);
        }
        ByteBuffer[] buffers = new ByteBuffer[payload.length + 2];
        buffers[0] = header.encode(segment.salt(), position, segment.indexedEnd());
        System.arraycopy(payload, 0, buffers, 1, payload.length);
        buffers[payload.length + 1] = ByteBuffer.allocate(size - RecordHeader.SIZE - header.length());
        activeFile().file().write(position, buffers);
        segment.endAt(position + size);
        SegmentEntry entry = SegmentEntry.of(header, position);
        footer.add(entry);
        unindexed.add(new LogEvent.RecordAppended(segment, entry));
        return new RecordLocation(segment.key(), position, size);
    }

    /** Completes the active segment; the next append starts another one. */
    void roll() throws IOException {
        Segment full = active;
        if (full != null) {
            footer.writeTo(activeFile().file(), full.salt(), full.end());
            releaseActive();
        }
    }

    /** Durably removes the file of a dead segment, or keeps it for reuse. Call it without the lock. */
    void drop(Segment segment, boolean reusable) throws IOException {
        files.evict(segment);
        if (reusable && !segment.is(Segment.Flag.DAMAGED) && spares.canKeepMore()) {
            spares.keep(segment.name(), segment.end());
        } else {
            directory.delete(segment.name());
            directory.syncDirectory();
        }
    }

    @Override
    public void close() throws IOException {
        try (files) {
            releaseActive();
        }
    }

    private void releaseActive() throws IOException {
        SharedFile file = activeFile;
        active = null;
        activeFile = null;
        if (file != null) {
            file.close();
        }
    }

    private Segment segmentWithSpaceFor(int size) throws IOException {
        Segment current = active;
        // Nothing is appended to a file that has lost data.
        if (current != null
                && (current.end() + size > settings.segmentBytes()
                        || footer.isFull()
                        || current.is(Segment.Flag.DAMAGED))) {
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
        while (number <= Segment.MAX_NUMBER && segments.withKey(Segment.keyOf(number)) != null) {
            number++;
        }
        if (number > Segment.MAX_NUMBER) {
            throw new IOException("this drive has no segment numbers left: replace it with an empty one");
        }
        newest.advanceTo(number);
        long salt = random.nextLong();
        DriveFile file = newFile(Segment.nameOf(number), segmentHeader(number).encode(salt, 0), firstRecordSize);
        Segment segment = new Segment(number, salt);
        activeFile = files.add(segment, file);
        segments.add(segment);
        unindexed.add(new LogEvent.SegmentBegun(segment));
        lastNumber = number;
        interruptedRuns = 0;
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
            initialFileBytes = file.size();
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
        return segmentHeader(drive, number);
    }

    static RecordHeader segmentHeader(DriveId drive, int number) {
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
    private void prepareZeros(long upTo, int recordSize) throws IOException {
        smallBytes = recordSize > SMALL_RECORD ? smallBytes / 2 : smallBytes + recordSize;
        if (smallBytes > settings.segmentBytes() / 2) {
            spares.request();
        }
        if (upTo <= zeroedUpTo || recordSize > SMALL_RECORD) {
            return;
        }
        long wanted = Math.min(settings.zeroAheadBytes(), smallBytes * ZEROS_PER_SMALL_BYTE);
        long ahead = Math.min(wanted, settings.segmentBytes() - upTo);
        zeroedUpTo = upTo + Math.max(0, ahead);
        ZeroFiller.write(upTo, zeroedUpTo, activeFile().file()::prepare);
    }
}
