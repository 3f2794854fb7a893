package dev.anvil.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ReadBalancerTest extends OnFakeDrives {
    private final List<DriveId> six = drives.add(6);
    private final byte[] body = bytes(40 * UNIT + 17);
    private final ByteRange whole = new ByteRange(0, body.length);
    private BlobLayout blob;

    @BeforeEach
    void writeToRotatingDisks() throws IOException {
        six.forEach(drive -> drives.get(drive).rotating = true);
        blob = write(FOUR_TWO, six, body);
    }

    @Test
    void concurrentReadsUseAllDisksEqually() throws IOException {
        readAtOnce(3, whole);

        assertThat(readsPerDrive()).containsOnly(2);
        assertThat(io.statistics().count(BlobIoStatistics.Event.DEGRADED_READ)).isZero();
    }

    @Test
    void singleReaderNeedsNoParityEvenAfterAnAbortedRead() throws IOException {
        BlobSink gone = _ -> {
            throw new IOException("the client has left");
        };
        assertThatIOException().isThrownBy(() -> io.reader().read(blob, whole, gone, damages::add));
        readAtOnce(1, whole);

        assertThat(readsPerDrive()).containsExactly(2, 2, 2, 2, 0, 0);
    }

    @Test
    void rangesAndSolidStateDisksNeedNoParity() throws IOException {
        readAtOnce(3, new ByteRange(0, body.length - 1));
        six.forEach(drive -> drives.get(drive).rotating = false);
        readAtOnce(3, whole);

        assertThat(readsPerDrive()).containsExactly(6, 6, 6, 6, 0, 0);
    }

    @ParameterizedTest
    @EnumSource(names = {"DEAD", "CORRUPT"})
    void dataShardsReplaceParityThatFails(FakeDrives.Trouble trouble) throws IOException {
        six.subList(4, 6).forEach(drive -> drives.get(drive).trouble = trouble);

        readAtOnce(2, whole);

        assertThat(damages).extracting(ShardDamage::slot).containsOnly(4, 5);
    }

    @Test
    void stripesAreReadFromTheNearestDrivesEvenIfTheyHaveParity() throws IOException {
        six.forEach(drive -> drives.get(drive).rotating = false);
        drives.get(six.get(5)).distance = Distance.OWN_NODE;
        drives.get(six.get(4)).distance = Distance.OWN_ZONE;
        drives.get(six.get(3)).distance = Distance.OWN_ZONE;

        readAtOnce(1, whole);
        assertThat(readsPerDrive()).containsExactly(1, 0, 0, 1, 1, 1);
        assertThat(io.statistics().count(BlobIoStatistics.Event.DEGRADED_READ)).isZero();

        // Decoding one unit would need three others.
        readAtOnce(1, new ByteRange(0, 10));
        assertThat(readsPerDrive()).containsExactly(2, 0, 0, 1, 1, 1);
    }

    @Test
    void nearestCopyIsReadUntilItsDriveIsBusyOrFails() throws IOException {
        ByteRange small = new ByteRange(0, 100);
        blob = write(new RedundancyScheme(1, 2), six.subList(0, 3), Arrays.copyOf(body, 100));
        drives.get(six.get(2)).distance = Distance.OWN_NODE;
        drives.get(six.get(1)).distance = Distance.OWN_ZONE;

        readAtOnce(2, small);
        assertThat(readsPerDrive()).startsWith(0, 0, 2);

        readAtOnce(12, small);
        assertThat(readsPerDrive().subList(0, 3))
                .allSatisfy(reads -> assertThat(reads).isBetween(2, 8));

        List<Integer> before = readsPerDrive();
        drives.get(six.get(2)).trouble = FakeDrives.Trouble.CORRUPT;
        readAtOnce(1, small);
        assertThat(readsPerDrive()).startsWith(before.get(0), before.get(1) + 1);
    }

    /** Each read starts the next one when it gets its first bytes. */
    private void readAtOnce(int readers, ByteRange range) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        BlobSink sink = bytes -> {
            if (readers > 1 && out.size() == 0) {
                readAtOnce(readers - 1, range);
            }
            BlobSink.to(out).write(bytes);
        };
        io.reader().read(blob, range, sink, damages::add);
        assertThat(out.toByteArray()).isEqualTo(Arrays.copyOf(body, (int) range.length()));
    }

    private List<Integer> readsPerDrive() {
        return six.stream().map(drive -> drives.get(drive).reads).toList();
    }
}
