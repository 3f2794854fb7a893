package dev.anvil.storage.engine.segment;

import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.disk.ReadableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The list of all records of a full segment, written as its last record. With it, a rebuild reads kilobytes per segment
 * instead of megabytes. The file ends with the footer's offset and a magic number, so that it is found from the end.
 */
public final class SegmentFooter {
    /** Keeps the list in memory and the footer small, even for a segment that contains only deletions. */
    static final int MAX_ENTRIES = 65_536;

    private static final int LONGS_PER_ENTRY = 5;
    private static final int ENTRY_SIZE = LONGS_PER_ENTRY * Long.BYTES;
    private static final int TRAILER_SIZE = 2 * Long.BYTES;
    private static final long TRAILER_MAGIC = 0x414e_5646_4f4f_5452L;

    private long[] entries = new long[64 * LONGS_PER_ENTRY];
    private int count;

    public void add(SegmentEntry entry) {
        int at = count * LONGS_PER_ENTRY;
        if (at == entries.length) {
            entries = Arrays.copyOf(entries, at * 2);
        }
        entries[at] = entry.idHigh();
        entries[at + 1] = entry.idLow();
        entries[at + 2] = (long) entry.type().code() << 56 | entry.offset();
        entries[at + 3] = (long) entry.number() << 32 | entry.length();
        entries[at + 4] = entry.total();
        count++;
    }

    public List<SegmentEntry> entries() {
        ByteBuffer payload = ByteBuffer.allocate(count * ENTRY_SIZE);
        payload.asLongBuffer().put(entries, 0, count * LONGS_PER_ENTRY);
        return Objects.requireNonNull(decode(payload, count));
    }

    public boolean isFull() {
        return count == MAX_ENTRIES;
    }

    /** Returns the size on the drive of a footer with this many entries. */
    public static int recordSize(int entries) {
        return RecordHeader.recordSize(entries * ENTRY_SIZE + TRAILER_SIZE);
    }

    /** Completes the segment: syncs its records and then appends the footer. */
    public void writeTo(DriveFile file, long salt, long offset) throws IOException {
        // The listed records are trusted without reading them, so they must be on the drive before the footer is.
        file.sync();
        // The trailer must be at the end of the file, so the payload is padded before it.
        int size = recordSize(count);
        ByteBuffer payload = ByteBuffer.allocate(size - RecordHeader.SIZE);
        payload.asLongBuffer().put(entries, 0, count * LONGS_PER_ENTRY);
        payload.putLong(payload.limit() - TRAILER_SIZE, offset);
        payload.putLong(payload.limit() - Long.BYTES, TRAILER_MAGIC);
        RecordHeader header =
                new RecordHeader(RecordType.FOOTER, 0, 0, count, payload.limit(), 0, RecordHeader.crcOf(payload));
        file.write(offset, header.encode(salt, offset), payload);
        file.truncate(offset + size);
        file.sync();
    }

    /** Returns the entries in the order in which they were written, or null if there is no intact footer. */
    public static @Nullable List<SegmentEntry> readFrom(ReadableFile file, long size, long salt) throws IOException {
        ByteBuffer record = recordIn(file, size);
        if (record == null) {
            return null;
        }
        RecordHeader header = RecordHeader.decode(record, salt, size - record.limit());
        record.position(RecordHeader.SIZE);
        if (header == null || header.type() != RecordType.FOOTER || !header.matches(record)) {
            return null;
        }
        return decode(record, header.number());
    }

    private static @Nullable ByteBuffer recordIn(ReadableFile file, long size) throws IOException {
        ByteBuffer trailer = ByteBuffer.allocate(TRAILER_SIZE);
        if (size < RecordHeader.SIZE * 2L) {
            return null;
        }
        file.read(size - TRAILER_SIZE, trailer);
        long offset = trailer.getLong(0);
        if (trailer.getLong(Long.BYTES) != TRAILER_MAGIC
                || offset < RecordHeader.SIZE
                || size - offset < RecordHeader.SIZE
                || size - offset > recordSize(MAX_ENTRIES)) {
            return null;
        }
        ByteBuffer record = ByteBuffer.allocate((int) (size - offset));
        file.read(offset, record);
        return record.hasRemaining() ? null : record.flip();
    }

    private static @Nullable List<SegmentEntry> decode(ByteBuffer payload, int count) {
        List<SegmentEntry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            long idHigh = payload.getLong();
            long idLow = payload.getLong();
            long typeAndOffset = payload.getLong();
            RecordType type = RecordType.of((byte) (typeAndOffset >>> 56));
            int number = payload.getInt();
            int length = payload.getInt();
            long total = payload.getLong();
            if (type == null) {
                return null;
            }
            entries.add(
                    new SegmentEntry(type, idHigh, idLow, number, length, total, typeAndOffset & 0xff_ffff_ffff_ffffL));
        }
        return entries;
    }
}
