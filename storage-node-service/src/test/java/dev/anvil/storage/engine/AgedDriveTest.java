package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.storage.engine.Shards.Shard;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Years of use, with small segments. */
@RunsIn(Level.CI)
class AgedDriveTest {
    private static final int SEGMENT = 64 << 10;
    private static final int UNIT = 960;
    private static final int PER_DAY = 40;

    private final SplittableRandom random = new SplittableRandom(Seed.value());
    private final DriveOnFakeDisk on;

    AgedDriveTest() throws IOException {
        on = new DriveOnFakeDisk(new DriveSettings(
                SEGMENT, 0, 32 << 10, 2L * SEGMENT, 8, Duration.ofMinutes(10), 0.5, Duration.ofSeconds(1)));
    }

    /** The daily deletion in the archive is needed for long, and must not keep the other deletions of its day. */
    @Test
    void afterFiveYearsEverythingFollowsTheLiveData() throws IOException {
        List<Shard> archive = new ArrayList<>(on.fill(1_000, UNIT));
        Deque<List<Shard>> week = new ArrayDeque<>();
        for (int day = 0; day < 5 * 365; day++) {
            week.add(on.fill(PER_DAY, UNIT));
            if (week.size() > 7) {
                on.delete(week.remove());
            }
            replaceOneOf(archive);
            on.now = on.now.plus(Duration.ofDays(1));
            on.settle();
        }
        AtomicInteger reads = new AtomicInteger();
        on.disk.onRead(_ -> reads.incrementAndGet());
        on.restart();

        DriveStatus status = on.drive.status();
        int rows = on.disk.index().rows().size();
        System.out.printf(
                "After five years: %d shards, %d deletion records, %d segments, %d rows, %s reads to start%n",
                status.shards(), status.deletionRecords(), status.segments(), rows, reads);
        assertThat(status.deletionRecords()).isLessThan(status.shards());
        assertThat((long) status.segments() * SEGMENT).isLessThan(3 * status.liveBytes());
        assertThat((long) rows).isLessThan(2 * status.shards());
        assertThat(reads).hasValueLessThan(15);
        on.rebuild();
        assertThat(on.drive.status().shards()).isEqualTo(archive.size() + 7L * PER_DAY);
        on.assertReadable(archive);
    }

    /** Deleting at random is the worst case: no segment dies by itself. */
    @Test
    void driveThatIs95PercentFullSustainsDeletingAndWriting() {
        List<Shard> shards = new ArrayList<>(on.fill(2_400, 4_000));
        on.disk.capacity(on.disk.segmentBytes() * 100 / 95);
        replace(shards, 600);
        long before = on.disk.writtenBytes();

        replace(shards, 1_200);

        double amplification = (on.disk.writtenBytes() - before) / (1_200 * 4_000.0);
        System.out.printf("Write amplification at 95 %%: %.1f%n", amplification);
        assertThat(amplification).isLessThan(15);
        on.assertReadable(shards);
    }

    private void replace(List<Shard> shards, int count) {
        for (int i = 0; i < count; i++) {
            replaceOneOf(shards);
            on.settle();
        }
    }

    private void replaceOneOf(List<Shard> shards) {
        int chosen = random.nextInt(shards.size());
        on.delete(List.of(shards.get(chosen)));
        shards.set(chosen, on.sealed((int) shards.get(chosen).length()));
    }
}
