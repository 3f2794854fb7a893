package dev.anvil.gc.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.blob.DriveContentsClient;
import dev.anvil.blob.ShardDeletionReason;
import dev.anvil.gc.blob.FakeCatalogue;
import dev.anvil.gc.blob.FakeDrives;
import dev.anvil.gc.blob.FakeScans;
import dev.anvil.gc.lease.LeaseLostException;
import dev.anvil.metadata.v1.SweepProgress;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.junit.jupiter.api.Test;

class GarbageSweepTest {
    private final FakeCatalogue catalogue = new FakeCatalogue();
    private final FakeDrives drives = new FakeDrives();
    private final DriveId drive = drives.add();
    private final SweepSettings settings = new SweepSettings(Duration.ZERO, 10, Duration.ZERO, 0.01, 3);
    private final FakeScans scans = new FakeScans(catalogue, drives);
    private int listings;
    private final GarbageSweep sweep = new GarbageSweep(
            scans.channel, scans.comparer, catalogue, this::list, drives, settings, InstantSource.system());

    @Test
    void deletesOldUnreferencedShards() throws InterruptedException {
        List<ShardId> needed = referred(35);
        List<ShardId> orphans = orphans(3);

        assertThat(sweep.sweep(drive, () -> true)).isEqualTo(3);

        assertThat(drives.on(drive)).containsAll(needed).doesNotContainAnyElementsOf(orphans);
        assertThat(drives.reasons).containsExactly(ShardDeletionReason.SWEEP);
    }

    @Test
    void keepsYoungShards() throws InterruptedException {
        referred(5);
        ShardId young = ShardId.create(Instant.now());
        drives.on(drive).add(young);

        assertThat(sweep.sweep(drive, () -> true)).isZero();

        assertThat(drives.on(drive)).contains(young);
    }

    @Test
    void stopsIfThereIsTooMuchGarbage() {
        referred(100);
        orphans(4);

        assertThatThrownBy(() -> sweep.sweep(drive, () -> true))
                .isInstanceOf(TooManyUnknownShardsException.class)
                .hasMessageContaining("4 of the 104")
                .hasMessageContaining("they are kept")
                .hasMessageContaining("for good");

        assertThat(drives.on(drive)).hasSize(104);
    }

    @Test
    void deletesAnyAmountOfRecentGarbage() throws InterruptedException {
        referred(10);
        List<ShardId> recent = orphans(500, Instant.now().minus(Duration.ofDays(3)));

        assertThat(sweep.sweep(drive, () -> true)).isEqualTo(500);

        assertThat(drives.on(drive)).hasSize(10).doesNotContainAnyElementsOf(recent);
    }

    @Test
    void stopsForOldGarbageDespiteManyRecentShards() {
        referred(10);
        orphans(4);
        orphans(500, Instant.now().minus(Duration.ofDays(3)));

        assertThatThrownBy(() -> sweep.sweep(drive, () -> true))
                .isInstanceOf(TooManyUnknownShardsException.class)
                .hasMessageContaining("4 of the 14");

        assertThat(drives.on(drive)).hasSize(514);
    }

    @Test
    void emptiesADriveWhoseShardsWereRepairedWhileItWasAway() throws InterruptedException {
        referred(10);
        orphans(350);
        scans.abandonedShards = 350;

        assertThat(sweep.sweep(drive, () -> true)).isEqualTo(350);

        assertThat(drives.on(drive)).hasSize(10);
        assertThat(scans.abandonedShards).as("the allowance is used up").isZero();
    }

    @Test
    void expectsTheShardsThatRepairsHaveAbandonedDuringAnInterruption() throws InterruptedException {
        referred(500);
        assertThatThrownBy(() -> sweep.sweep(drive, scans.sweeps::isEmpty)).isInstanceOf(LeaseLostException.class);
        catalogue.blobs.clear();
        scans.abandonedShards = 500;

        assertThat(sweep.sweep(drive, () -> true)).isEqualTo(500);
    }

    @Test
    void countsAgainBeforeItContinuesInterruptedDeletions() {
        referred(8);
        orphans(50, Instant.ofEpochSecond(10));
        scans.abandonedShards = 50;
        assertThatThrownBy(() -> sweep.sweep(
                        drive,
                        () -> scans.sweeps.values().stream()
                                .noneMatch(saved -> saved.getDeleting() && saved.getOldGarbage() >= 10)))
                .isInstanceOf(LeaseLostException.class);
        List<ShardId> left = List.copyOf(drives.on(drive));
        catalogue.blobs.clear();

        assertThatThrownBy(() -> sweep.sweep(drive, () -> true)).isInstanceOf(TooManyUnknownShardsException.class);
        assertThat(drives.on(drive)).containsExactlyElementsOf(left);
    }

    @Test
    void stopsIfRepairsDoNotExplainTheGarbage() {
        orphans(54);
        scans.abandonedShards = 50;

        assertThatThrownBy(() -> sweep.sweep(drive, () -> true)).isInstanceOf(TooManyUnknownShardsException.class);

        assertThat(drives.on(drive)).hasSize(54);
        assertThat(scans.abandonedShards).isEqualTo(50);
    }

    @Test
    void allowsOnePercentGarbage() throws InterruptedException {
        referred(990);
        orphans(10);

        assertThat(sweep.sweep(drive, () -> true)).isEqualTo(10);
    }

    @Test
    void emptiesADecommissionedDrive() throws InterruptedException {
        orphans(2);

        assertThat(sweep.sweep(drive, () -> true)).isEqualTo(2);

        assertThat(drives.on(drive)).isEmpty();
    }

    @Test
    void acceptsAnEmptyDrive() throws InterruptedException {
        assertThat(sweep.sweep(drive, () -> true)).isZero();
    }

    @Test
    void stopsWhenTheLeaseIsLost() {
        referred(30);
        orphans(2);
        int[] calls = {0};

        assertThatThrownBy(() -> sweep.sweep(drive, () -> calls[0]++ < 4)).isInstanceOf(LeaseLostException.class);

        assertThat(drives.on(drive)).hasSize(32);
    }

    @Test
    void listsNothingIfTheSummariesMatch() throws InterruptedException {
        referred(1_000);

        assertThat(sweep.sweep(drive, () -> true)).isZero();
        assertThat(listings).isZero();
    }

    @Test
    void endsAlthoughEveryAttemptIsInterrupted() throws InterruptedException {
        List<ShardId> needed = referred(100);
        orphans(3, Instant.ofEpochSecond(509));
        int interruptions = 0;
        do {
            int[] steps = {0};
            try {
                sweep.sweep(drive, () -> steps[0]++ < 60);
            } catch (LeaseLostException _) {
                interruptions++;
            }
        } while (drives.count() > 100 && interruptions < 20);

        assertThat(interruptions).isBetween(3, 10);
        assertThat(drives.on(drive)).containsExactlyElementsOf(needed);
    }

    @Test
    void storedSummariesHideNeitherLostRowsNorAbandonedShards() throws InterruptedException {
        referred(92);
        sweep.sweep(drive, () -> true);
        catalogue.blobs.clear();
        // Only the summary of the last two shards expires.
        scans.stored.remove(90_000L);

        assertThatThrownBy(() -> sweep.sweep(drive, () -> true)).hasMessageContaining("92 of the 92");
        assertThat(drives.on(drive)).hasSize(92);

        drives.on(drive).removeIf(shard -> shard.createdAt().getEpochSecond() >= 90);
        scans.abandonedShards = 90;
        assertThat(sweep.sweep(drive, () -> true)).isEqualTo(90);
    }

    @Test
    void largeDriveCollectsItsGarbageForAWeek() throws InterruptedException {
        for (int days : List.of(3, 10)) {
            orphans(1, Instant.now().minus(Duration.ofDays(days)));
            scans.sweeps.put(
                    drive.toString(),
                    SweepProgress.newBuilder().setOldShards(1_000_000).build());

            assertThat(sweep.sweep(drive, () -> true)).isEqualTo(days == 3 ? 0 : 2);
        }
    }

    private DriveContentsClient.Page list(DriveId requested, Optional<ShardId> after, int limit) {
        listings++;
        List<ShardId> all = drives.on(requested).stream()
                .filter(shard -> after.isEmpty() || shard.compareTo(after.get()) > 0)
                .toList();
        SequencedMap<ShardId, Long> lengths = new LinkedHashMap<>();
        all.stream().limit(limit).forEach(shard -> lengths.put(shard, 1L));
        return new DriveContentsClient.Page(lengths, all.size() > limit);
    }

    private List<ShardId> referred(int count) {
        List<ShardId> shards = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ShardId shard = ShardId.create(Instant.EPOCH.plusSeconds(i));
            shards.add(shard);
            catalogue.old.add(shard);
            drives.on(drive).add(shard);
            catalogue.live(
                    FakeCatalogue.layout(RedundancyScheme.copies(1), Map.of(0, new ShardPlacement(drive, shard))));
        }
        return shards;
    }

    private List<ShardId> orphans(int count) {
        return orphans(count, Instant.EPOCH);
    }

    private List<ShardId> orphans(int count, Instant from) {
        List<ShardId> shards = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ShardId shard = ShardId.create(from.plusSeconds(i));
            shards.add(shard);
            catalogue.old.add(shard);
            drives.on(drive).add(shard);
        }
        return shards;
    }
}
