package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.storage.engine.Shards.Shard;
import dev.anvil.storage.engine.StorageFailure.DriveFull;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deletions in different segments of a full drive free space. */
class FullDriveTest {
    private static final int SEGMENT = 64 << 10;
    private static final long CAPACITY = 100L * SEGMENT;
    private static final long RESERVE = 4L * SEGMENT;
    private static final DriveSettings SETTINGS =
            new DriveSettings(SEGMENT, 0, 32 << 10, RESERVE, 8, Duration.ofMinutes(10), 0.5, Duration.ofSeconds(1));

    private final SplittableRandom random = new SplittableRandom(7);
    private final List<Shard> kept = new ArrayList<>();
    private DriveOnFakeDisk fixture;

    @BeforeEach
    void open() throws IOException {
        fixture = new DriveOnFakeDisk(SETTINGS);
        fixture.disk.capacity(CAPACITY);
    }

    /** Fills the drive and returns the number of bytes that were written. */
    private long fill() {
        long bytes = 0;
        while (true) {
            try {
                Shard shard = fixture.sealed(random.nextInt(1, 6_000));
                kept.add(shard);
                bytes += shard.length();
            } catch (DriveFull _) {
                return bytes;
            }
        }
    }

    private long deleteEvenly(int percent) {
        List<Shard> gone =
                kept.stream().filter(_ -> random.nextInt(100) < percent).toList();
        fixture.delete(gone);
        kept.removeAll(gone);
        return gone.stream().mapToLong(Shard::length).sum();
    }

    private int compact() {
        int rounds = 0;
        while (fixture.drive.maintain()) {
            assertThat(++rounds).as("rounds of compaction").isLessThan(500);
        }
        return rounds;
    }

    @Test
    void compactionThatRunsOutOfSpaceTwiceLosesNothing() {
        Shard live = fixture.sealed(4_000, 4_000);
        Shard deleted = fixture.sealed(50_000);
        fixture.sealed(10_000);
        fixture.delete(List.of(deleted));
        // Another process fills the disk after each copy.
        fixture.disk.afterWrite(() -> fixture.disk.capacity(0));
        for (int attempt = 0; attempt < 2; attempt++) {
            try {
                fixture.drive.maintain();
            } catch (DriveFull _) {
                fixture.disk.capacity(CAPACITY);
            }
        }
        fixture.drive.commit();
        fixture.drive.maintain();

        fixture.assertReadable(List.of(live));
    }

    @Test
    void spaceReturnsOnADriveThatIsSmallerThanASegment() throws IOException {
        fixture.disk.capacity(RESERVE + SEGMENT * 3 / 4);
        fill();
        long deleted = deleteEvenly(50);

        compact();

        assertThat(fill()).isGreaterThan(deleted / 2);
        fixture.restart();
        fixture.assertReadable(kept);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 30, 40})
    void compactionFreesSpaceOnAFullDrive(int percent) {
        fill();
        long deleted = deleteEvenly(percent);
        assertThat(fill()).as("bytes written before the first compaction").isLessThan(deleted / 10);
        compact();

        assertThat(fill()).as("of %s bytes that were deleted", deleted).isGreaterThan(deleted / 4);
        fixture.assertReadable(kept);
    }

    @Test
    void fewDeletionsInEachSegmentLetAFullDriveWriteAgain() {
        List<Shard> gone = new ArrayList<>();
        for (int i = 0; fixture.disk.segmentBytes() < CAPACITY - RESERVE - SEGMENT; i++) {
            (i % 40 == 0 ? gone : kept).add(fixture.sealed(2_000));
        }
        fill();
        // The footers have taken some of this small reserve.
        fixture.disk.capacity(fixture.disk.segmentBytes() + RESERVE);
        fixture.delete(gone);

        compact();

        assertThat(fill()).isGreaterThan(SEGMENT / 4);
        fixture.assertReadable(kept);
    }

    @Test
    void fullDriveLimitsCompaction() throws IOException {
        fill();
        long deleted = 0;
        long written = 0;
        long copied = 0;
        for (int day = 0; day < 30; day++) {
            deleted += deleteEvenly(10);
            copied += (long) compact() * SEGMENT;
            written += fill();
            copied += (long) compact() * SEGMENT;
            written += fill();
            copied += (long) compact() * SEGMENT;
            fixture.restart();
            assertThat(compact()).as("a restart creates no dead records").isLessThan(3);
        }
        assertThat(written).as("of %s bytes that were deleted", deleted).isGreaterThan(deleted * 9 / 10);
        assertThat(copied).as("for %s bytes that were written", written).isLessThan(written * 10);
        fixture.assertReadable(kept);
    }

    @Test
    void driveWithFreeSpaceKeepsMostlyLiveSegments() {
        List<Shard> everyThird = new ArrayList<>();
        for (int i = 0; fixture.disk.segmentBytes() < CAPACITY / 2; i++) {
            Shard shard = fixture.sealed(4_000);
            if (i % 3 == 0) {
                everyThird.add(shard);
            }
        }
        fixture.delete(everyThird);
        assertThat(compact()).isZero();
    }
}
