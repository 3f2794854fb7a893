package dev.anvil.postgres.drive;

import static dev.anvil.postgres.drive.LogComparison.PAGE_BYTES;
import static dev.anvil.postgres.drive.LogComparison.SEGMENT_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.postgres.server.PostgresFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link ReplicatedPostgresIT} damages the log of a real server. */
class LogTailTest {
    private static final long START = 0x2_0300_0000L;
    private static final int LENGTH = 64;

    @TempDir
    private Path root;

    private final ByteBuffer segment = ByteBuffer.allocate(SEGMENT_BYTES);

    @Test
    void aRecordAfterAGapIsFoundAlsoAcrossPagesAndSegments() throws IOException {
        int offset = 2 * PAGE_BYTES - 8;
        byte[] record = recordAt(START + offset);
        segment.put(offset, record, 0, 8).put(2 * PAGE_BYTES + 24, record, 8, LENGTH - 8);

        assertThat(lastRecordAfter(START + 1_000)).hasValue(START + offset);
        assertThat(lastRecordAfter(START - 1_000)).hasValue(START + offset);
        assertThat(lastRecordAfter(START + offset + 24 + LENGTH)).isEmpty();
    }

    @Test
    void theRecordsOfAReusedSegmentDoNotCount() throws IOException {
        segment.put(1_024, recordAt(START - SEGMENT_BYTES + 1_024));

        assertThat(lastRecordAfter(START + 1_024)).isEmpty();
    }

    @Test
    void aRecordThatIsCutOffAtASectorIsTheEnd() throws IOException {
        segment.put(992, recordAt(START + 992), 0, 32);

        assertThat(lastRecordAfter(START + 992)).isEmpty();
    }

    @Test
    void anInvalidLastRecordWithinASectorIsDamaged() throws IOException {
        segment.put(1_024, recordAt(START + 1_024)).put(1_060, (byte) 0);

        assertThat(lastRecordAfter(START + 1_024)).hasValue(START + 1_024);
    }

    @Test
    void aFileThatIsMissingOrShortIsNotTheEnd() throws IOException {
        int last = SEGMENT_BYTES - 32;
        assertThat(lastRecordAfter(START + last)).isEmpty();
        assertThat(lastRecordAfter(START + SEGMENT_BYTES)).hasValue(Long.MAX_VALUE);

        segment.put(last, recordAt(START + last), 0, 32);
        assertThat(lastRecordAfter(START + last)).hasValue(Long.MAX_VALUE);

        segment.limit(PAGE_BYTES);
        assertThat(lastRecordAfter(START + 1_024)).hasValue(Long.MAX_VALUE);
    }

    private static byte[] recordAt(long position) {
        byte[] bytes = new byte[LENGTH];
        Arrays.fill(bytes, (byte) 1);
        ByteBuffer record = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
        record.putInt(0, LENGTH).putLong(8, position - LENGTH);
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 24, LENGTH - 24);
        checksum.update(bytes, 0, 20);
        record.putInt(20, (int) checksum.getValue());
        return bytes;
    }

    private OptionalLong lastRecordAfter(long end) throws IOException {
        PostgresFolder server = new PostgresFolder(root);
        Path log = Files.createDirectories(server.data().resolve("pg_wal"));
        Files.write(log.resolve("000000010000000200000002"), new byte[SEGMENT_BYTES]);
        Files.write(log.resolve("000000010000000200000003"), Arrays.copyOf(segment.array(), segment.limit()));
        return LogTail.lastRecordAfter(end, server);
    }
}
