package dev.anvil.postgres.drive;

import dev.anvil.postgres.server.PostgresFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * Tells whether the log of a standby is a part of its primary's. Positions alone do not show this: an older primary
 * that has run alone, for example for a backup, reaches the same positions with other records.
 */
final class LogComparison {
    static final String LOG_FOLDER = "pg_wal";
    static final int SEGMENT_BYTES = 16 << 20;
    static final int PAGE_BYTES = 8 << 10;

    private LogComparison() {}

    /** @param end the position after the last record that the standby has replayed */
    static boolean differsBefore(long end, PostgresFolder standby, PostgresFolder primary) throws IOException {
        long endInSegment = end % SEGMENT_BYTES;
        if (endInSegment == 0) {
            // A switch to the next segment skips the rest of this one, which the standby may not have received.
            return false;
        }
        Path segment = segmentWith(end, standby);
        byte[] replayed = bytesBefore(endInSegment, segment);
        try {
            Path original = primary.data().resolve(LOG_FOLDER).resolve(segment.getFileName());
            return !Arrays.equals(replayed, bytesBefore(endInSegment, original));
        } catch (NoSuchFileException _) {
            // The primary deletes a segment only when the standby has confirmed all of it.
            return false;
        }
    }

    /** The name of a segment is its timeline, followed by the two halves of its position. */
    private static Path segmentWith(long position, PostgresFolder server) throws IOException {
        String name = "[0-9A-F]{8}%08X%08X"
                .formatted(position >>> Integer.SIZE, Integer.toUnsignedLong((int) position) / SEGMENT_BYTES);
        try (Stream<Path> files = Files.list(server.data().resolve(LOG_FOLDER))) {
            return files.filter(file -> file.getFileName().toString().matches(name))
                    .max(Comparator.naturalOrder())
                    .orElseThrow(() -> new IOException("the last segment of its log is missing"));
        }
    }

    private static byte[] bytesBefore(long end, Path segment) throws IOException {
        int count = (int) Math.min(end, PAGE_BYTES);
        try (InputStream in = Files.newInputStream(segment)) {
            in.skipNBytes(end - count);
            return in.readNBytes(count);
        }
    }
}
