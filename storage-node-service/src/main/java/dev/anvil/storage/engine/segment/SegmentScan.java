package dev.anvil.storage.engine.segment;

import dev.anvil.storage.engine.disk.ReadableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Finds the intact records of a segment without a footer: the one that was being written when the process ended, or a
 * damaged one. Continues behind corrupt records, because after a bit flip they may be followed by acknowledged shards.
 */
public final class SegmentScan {
    private static final int MAX_WINDOW = 4 << 20;

    private final ReadableFile bytes;
    private final long salt;
    private final long fileSize;
    private final ByteBuffer window;
    private long windowStart;

    private final List<SegmentEntry> entries = new ArrayList<>();
    private long end = RecordHeader.SIZE;
    private long headersEnd = RecordHeader.SIZE;
    private long firstGap = Long.MAX_VALUE;
    private long syncedEnd;

    private SegmentScan(ReadableFile bytes, long fileSize, long salt) {
        this.bytes = bytes;
        this.salt = salt;
        this.fileSize = fileSize;
        this.window = ByteBuffer.allocate((int) Math.min(MAX_WINDOW, fileSize)).limit(0);
    }

    public static SegmentScan of(ReadableFile bytes, long fileSize, long salt) throws IOException {
        SegmentScan scan = new SegmentScan(bytes, fileSize, salt);
        scan.run();
        return scan;
    }

    /** Returns the salt of the first intact record header in a file. */
    public static OptionalLong firstSalt(ReadableFile bytes, long fileSize) throws IOException {
        SegmentScan scan = new SegmentScan(bytes, fileSize, 0);
        for (long position = 0; position + RecordHeader.SIZE <= fileSize; position += RecordLocation.ALIGNMENT) {
            scan.load(position, RecordHeader.SIZE);
            OptionalLong salt = RecordHeader.saltAt(position, scan.window);
            if (salt.isPresent()) {
                return salt;
            }
        }
        return OptionalLong.empty();
    }

    public List<SegmentEntry> entries() {
        return entries;
    }

    /** Returns the end of the last intact record. */
    public long end() {
        return end;
    }

    /** Returns the end of the last record that has at least an intact header. It may lie beyond the end of the file. */
    public long headersEnd() {
        return headersEnd;
    }

    /** Returns whether there are invalid bytes before {@link #headersEnd()}. */
    public boolean hasBrokenRecords() {
        return firstGap != Long.MAX_VALUE || headersEnd > end;
    }

    /** A crash leaves gaps too, but only behind the last sync. */
    public boolean hasLostSyncedBytes() {
        return firstGap < syncedEnd;
    }

    private void run() throws IOException {
        long position = RecordHeader.SIZE;
        while (position + RecordHeader.SIZE <= fileSize) {
            int size = tryRecord(position);
            position += size > 0 ? size : RecordLocation.ALIGNMENT;
        }
    }

    private int tryRecord(long position) throws IOException {
        load(position, RecordHeader.SIZE);
        RecordHeader header = RecordHeader.decode(window, salt, position);
        if (header == null
                || header.type() == RecordType.SEGMENT
                || header.type() == RecordType.FOOTER
                || header.length() > RecordLocation.MAX_SIZE - RecordHeader.SIZE) {
            return 0;
        }
        headersEnd = Math.max(headersEnd, position + header.recordSize());
        if (position + header.recordSize() > fileSize) {
            return 0;
        }
        load(position, header.recordSize());
        if (window.remaining() < header.recordSize()) {
            // The file has become shorter during the scan.
            return 0;
        }
        ByteBuffer payload = window.slice(window.position() + RecordHeader.SIZE, header.length());
        if (!header.matches(payload)) {
            return 0;
        }
        if (position > end) {
            firstGap = Math.min(firstGap, end);
        }
        syncedEnd = RecordHeader.syncedEndOf(window);
        end = position + header.recordSize();
        entries.add(SegmentEntry.of(header, position));
        return header.recordSize();
    }

    /** Loads these bytes into the window and sets its position to their start. */
    private void load(long position, int length) throws IOException {
        if (position < windowStart || position + length > windowStart + window.limit()) {
            windowStart = position;
            window.clear();
            bytes.read(position, window);
            window.flip();
        }
        window.position((int) (position - windowStart));
    }
}
