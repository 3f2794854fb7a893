package dev.anvil.gc.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.blob.DriveContentsClient;
import dev.anvil.gc.blob.FakeCatalogue;
import dev.anvil.gc.blob.FakeDrives;
import dev.anvil.gc.blob.FakeScans;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.testkit.Seed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SweepSchedulerTest {
    private static final Duration DAY = Duration.ofDays(1);

    private final FakeDrives drives = new FakeDrives();
    private final FakeScans scans = new FakeScans(new FakeCatalogue(), drives);
    private final ShardId unknown = ShardId.create(Instant.EPOCH);
    private final Set<DriveId> own = Set.of(drives.add(unknown), drives.add(unknown), drives.add(unknown));
    private final List<DriveId> swept = new ArrayList<>();
    private final long seed = Seed.value();
    private Instant now = Instant.EPOCH;
    private volatile boolean failing;

    private final SweepScheduler schedule = new SweepScheduler(
            new GarbageSweep(
                    scans.channel,
                    scans.comparer,
                    new FakeCatalogue(),
                    (drive, _, _) -> {
                        swept.add(drive);
                        if (failing) {
                            throw new IllegalStateException("unavailable");
                        }
                        return new DriveContentsClient.Page(new LinkedHashMap<>(), false);
                    },
                    drives,
                    new SweepSettings(DAY, 10, Duration.ZERO, 0.01, 1_000),
                    () -> now),
            () -> own,
            DAY,
            () -> now,
            new Random(seed));

    @Test
    void sweepsEachDriveOncePerPeriod() throws InterruptedException {
        for (int hour = 0; hour <= 24; hour++) {
            schedule.sweepDueDrives();
            now = now.plus(Duration.ofHours(1));
        }
        assertThat(swept).as("seed %d", seed).containsAll(own);

        swept.clear();
        for (int hour = 0; hour < 24; hour++) {
            schedule.sweepDueDrives();
            now = now.plus(Duration.ofHours(1));
        }
        assertThat(swept).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(own);
    }

    @Test
    void sweepsThatKeepFailingFailTheTaskUntilOneSucceeds() {
        failing = true;
        try (BackgroundTask task = new BackgroundTask("sweeps", () -> {
            now = now.plus(Duration.ofMinutes(30));
            schedule.sweepDueDrives();
            return Duration.ofMillis(5);
        })) {
            task.start();
            await().untilAsserted(() -> assertThat(task.failure()).contains("unavailable"));
            failing = false;
            await().until(() -> task.failure().isEmpty());
        }
    }

    @Test
    void failureDelaysOnlyTheAffectedDrive() throws InterruptedException {
        failing = true;
        schedule.sweepDueDrives();
        now = now.plus(DAY).plusSeconds(1);

        schedule.sweepDueDrives();
        schedule.sweepDueDrives();

        assertThat(swept).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(own);
    }
}
