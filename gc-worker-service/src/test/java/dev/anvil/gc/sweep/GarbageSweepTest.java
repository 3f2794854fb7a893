package dev.anvil.gc.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.blob.DriveContentsClient;
import dev.anvil.blob.ShardDeletionReason;
import dev.anvil.gc.blob.FakeCatalogue;
import dev.anvil.gc.blob.FakeDrives;
import dev.anvil.gc.lease.LeaseLostException;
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
    private final GarbageSweep sweep =
            new GarbageSweep(catalogue, this::list, drives, settings, InstantSource.system());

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
        catalogue.abandonedShards = 350;

        assertThat(sweep.sweep(drive, () -> true)).isEqualTo(350);

        assertThat(drives.on(drive)).hasSize(10);
        assertThat(catalogue.abandonedShards).as("the allowance is used up").isZero();
    }

    @Test
    void stopsIfRepairsDoNotExplainTheGarbage() {
        orphans(54);
        catalogue.abandonedShards = 50;

        assertThatThrownBy(() -> sweep.sweep(drive, () -> true)).isInstanceOf(TooManyUnknownShardsException.class);

        assertThat(drives.on(drive)).hasSize(54);
        assertThat(catalogue.abandonedShards).isEqualTo(50);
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

        // The lease is lost after more than three pages were listed and before anything is deleted.
        assertThatThrownBy(() -> sweep.sweep(drive, () -> calls[0]++ < 4)).isInstanceOf(LeaseLostException.class);

        assertThat(drives.on(drive)).hasSize(32);
    }

    private DriveContentsClient.Page list(DriveId requested, Optional<ShardId> after, int limit) {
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
