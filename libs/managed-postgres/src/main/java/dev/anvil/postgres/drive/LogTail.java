package dev.anvil.postgres.drive;

import static dev.anvil.postgres.drive.LogComparison.PAGE_BYTES;
import static dev.anvil.postgres.drive.LogComparison.SEGMENT_BYTES;

import dev.anvil.postgres.server.PostgresFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Searches a write-ahead log for records that its replay did not reach. PostgreSQL takes the first invalid record for
 * the end of the log. That is right if a power failure has cut the record off, but not if it was damaged later.
 *
 * <p>The format is that of {@code XLogRecord} in PostgreSQL's {@code access/xlogrecord.h}.
 */
final class LogTail {
    private static final Pattern SEGMENT_NAME = Pattern.compile("[0-9A-F]{24}");
    private static final int SECTOR_BYTES = 512;
    private static final int SEGMENT_HEADER_BYTES = 40;
    private static final int PAGE_HEADER_BYTES = 24;
    private static final int RECORD_HEADER_BYTES = 24;
    private static final int PREVIOUS_OFFSET = 8;
    private static final int CHECKSUM_OFFSET = 20;

    /** Limits the work for bytes that only look like a record. The commits that matter here are far shorter. */
    private static final int MAX_RECORD_BYTES = 64 << 10;

    private final long start;

    /** One segment without the headers of its pages, so that each record is in one piece. */
    private final ByteBuffer records = ByteBuffer.allocate(SEGMENT_BYTES).order(ByteOrder.nativeOrder());

    private LogTail(Path segment) throws IOException {
        start = startOf(segment);
        try (InputStream in = Files.newInputStream(segment)) {
            byte[] page = new byte[PAGE_BYTES];
            for (int offset = 0; offset < SEGMENT_BYTES; offset += PAGE_BYTES) {
                int header = offset == 0 ? SEGMENT_HEADER_BYTES : PAGE_HEADER_BYTES;
                int count = in.readNBytes(page, 0, PAGE_BYTES);
                records.put(page, header, Math.max(0, count - header));
            }
        }
        records.flip();
    }

    /**
     * Returns the position of the last record that was written completely, but not replayed. It is
     * {@link Long#MAX_VALUE} if the replay has ended at a file that is missing or short, which can have had any record.
     *
     * @param end the position after the last record that was replayed
     */
    static OptionalLong lastRecordAfter(long end, PostgresFolder server) throws IOException {
        List<Path> segments;
        try (Stream<Path> files = Files.list(server.data().resolve(LogComparison.LOG_FOLDER))) {
            segments = files.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                            && SEGMENT_NAME
                                    .matcher(file.getFileName().toString())
                                    .matches()
                            && startOf(file) + SEGMENT_BYTES > end)
                    .sorted()
                    .toList();
        }
        if (!hasFilesFor(end, segments)) {
            return OptionalLong.of(Long.MAX_VALUE);
        }
        for (Path segment : segments.reversed()) {
            OptionalLong last = new LogTail(segment).lastRecordAfter(end);
            if (last.isPresent()) {
                return last;
            }
        }
        return OptionalLong.empty();
    }

    /** PostgreSQL creates each file at its full size. The record at the end may continue in the next one. */
    private static boolean hasFilesFor(long end, List<Path> segments) throws IOException {
        Map<Long, Path> whole = new HashMap<>();
        for (Path segment : segments) {
            if (Files.size(segment) == SEGMENT_BYTES) {
                whole.put(startOf(segment) / SEGMENT_BYTES, segment);
            }
        }
        Path last = whole.get(end / SEGMENT_BYTES);
        return last != null && (whole.containsKey(end / SEGMENT_BYTES + 1) || !new LogTail(last).continuesAfter(end));
    }

    private boolean continuesAfter(long end) {
        int index = 0;
        while (positionOf(index) < end) {
            index += Long.BYTES;
        }
        int left = records.limit() - index;
        return left < RECORD_HEADER_BYTES
                || (hasHeader(index, Integer.MAX_VALUE, SEGMENT_BYTES) && records.getInt(index) > left);
    }

    private static long startOf(Path segment) {
        String name = segment.getFileName().toString();
        return (HexFormat.fromHexDigitsToLong(name, 8, 16) << Integer.SIZE)
                + HexFormat.fromHexDigitsToLong(name, 16, 24) * SEGMENT_BYTES;
    }

    private OptionalLong lastRecordAfter(long end) {
        OptionalLong last = OptionalLong.empty();
        for (int index = 0; index + RECORD_HEADER_BYTES <= records.limit(); index += Long.BYTES) {
            long position = positionOf(index);
            if (position >= end && (isValid(index) || (position == end && cannotBeTorn(index)))) {
                last = OptionalLong.of(position);
            }
        }
        return last;
    }

    private long positionOf(int index) {
        int laterHeaders = (index + SEGMENT_HEADER_BYTES - PAGE_HEADER_BYTES) / (PAGE_BYTES - PAGE_HEADER_BYTES);
        return start + SEGMENT_HEADER_BYTES + index + (long) laterHeaders * PAGE_HEADER_BYTES;
    }

    /** Segments are reused. The records of an earlier use refer to predecessors that are more than a segment away. */
    private boolean isValid(int index) {
        if (!hasHeader(index, Math.min(MAX_RECORD_BYTES, records.limit() - index), SEGMENT_BYTES)) {
            return false;
        }
        CRC32C checksum = new CRC32C();
        checksum.update(records.slice(index + RECORD_HEADER_BYTES, records.getInt(index) - RECORD_HEADER_BYTES));
        checksum.update(records.slice(index, CHECKSUM_OFFSET));
        return (int) checksum.getValue() == records.getInt(index + CHECKSUM_OFFSET);
    }

    /** A disk writes a sector completely or not at all. */
    private boolean cannotBeTorn(int index) {
        return hasHeader(index, SECTOR_BYTES - Math.floorMod(positionOf(index), SECTOR_BYTES), PAGE_BYTES);
    }

    private boolean hasHeader(int index, int maxLength, int maxDistanceToPrevious) {
        int length = records.getInt(index);
        long distance = positionOf(index) - records.getLong(index + PREVIOUS_OFFSET);
        return length >= RECORD_HEADER_BYTES
                && length <= maxLength
                && distance >= RECORD_HEADER_BYTES
                && distance <= maxDistanceToPrevious;
    }
}
