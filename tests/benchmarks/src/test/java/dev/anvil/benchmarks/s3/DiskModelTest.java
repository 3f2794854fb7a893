package dev.anvil.benchmarks.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskModelTest {
    private static final long FAR = 1L << 30;
    private static final long MILLISECOND = 1_000_000;
    private static final int BYTES_PER_MILLISECOND = 150_000;

    private final DiskModel disk = new DiskModel(() -> 0);

    @Test
    void onlyAJumpCostsASeek() {
        disk.setSlowdown(1);

        assertThat(disk.read(FAR, BYTES_PER_MILLISECOND)).isEqualTo(9 * MILLISECOND);
        assertThat(disk.read(FAR + BYTES_PER_MILLISECOND, BYTES_PER_MILLISECOND))
                .isEqualTo(10 * MILLISECOND);
        assertThat(disk.read(FAR + 4 * BYTES_PER_MILLISECOND, BYTES_PER_MILLISECOND))
                .as("a short gap passes the head")
                .isEqualTo(13 * MILLISECOND);
        assertThat(disk.read(FAR, BYTES_PER_MILLISECOND)).isEqualTo(22 * MILLISECOND);
        assertThat(disk.counts().seeks()).isEqualTo(2);
    }

    @Test
    void aFlushCostsTimeOnlyAfterAWrite() {
        disk.setSlowdown(20);
        disk.write(FAR, BYTES_PER_MILLISECOND);

        assertThat(disk.flush()).isEqualTo(20 * 17 * MILLISECOND);
        assertThat(disk.flush()).isEqualTo(20 * 17 * MILLISECOND);
        assertThat(disk.counts().flushes()).isOne();
    }

    @Test
    void theLimitCountsFourShardsForAReadAndSixForAWrite() {
        assertThat(DiskComparison.limit(Workload.get, 64 << 20)).isCloseTo(12.5, within(0.1));
        assertThat(DiskComparison.limit(Workload.put, 64 << 20)).isCloseTo(7.8, within(0.1));
    }

    @Test
    @RunsIn(Level.DISKS)
    void aFileSystemOnTheModelKeepsItsDataAndCanBeMadeCold(@TempDir Path folder) throws Exception {
        assumeTrue(Files.isWritable(Path.of("/dev/loop-control")), "needs root");
        byte[] content = WorkloadRunner.content(8 << 20);
        ModelledDisk mounted = ModelledDisk.mount(folder.resolve("disk"));
        try {
            DiskModel.Counts empty = mounted.model().counts();
            Path file = Files.write(mounted.folder().resolve("file"), content);
            // Once in the first seconds after a mount, ext4 reads its block bitmaps, which takes 128 seeks.
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                PageCache.evict(List.of(mounted.folder()));
                DiskModel.Counts written = mounted.model().counts();

                assertThat(Files.readAllBytes(file)).isEqualTo(content);

                assertThat(written.minus(empty).flushes()).isPositive();
                DiskModel.Counts read = mounted.model().counts().minus(written);
                assertThat(read.bytesRead()).isGreaterThanOrEqualTo(content.length);
                assertThat(read.seeks()).isBetween(1L, 32L);
            });
        } finally {
            mounted.unmount();
        }
    }
}
