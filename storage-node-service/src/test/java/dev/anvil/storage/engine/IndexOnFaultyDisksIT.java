package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.storage.engine.StorageFailure.DriveFailed;
import dev.anvil.storage.engine.index.IndexStore;
import dev.anvil.storage.engine.index.RocksDbStore;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.LoopDisk;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** RocksDB on a file system that loses power, is full or hangs. */
@Timeout(300)
@RunsIn(Level.DISKS)
class IndexOnFaultyDisksIT {
    private final SplittableRandom random = new SplittableRandom(Seed.value());
    private final List<DriveInFolder> drives = new ArrayList<>();
    private final Path folder;
    private final LoopDisk disk;

    IndexOnFaultyDisksIT(@TempDir Path folder) {
        this.folder = folder;
        disk = new LoopDisk(folder.resolve("image"), folder.resolve("disk"));
        disk.mount();
    }

    @AfterEach
    void unmount() throws IOException {
        disk.resume();
        for (DriveInFolder drive : drives) {
            drive.close();
        }
        disk.unmount();
    }

    private DriveInFolder driveIn(Path parent) throws IOException {
        DriveInFolder on = new DriveInFolder(parent.resolve("drive-" + drives.size()));
        drives.add(on);
        // The first pass of the wiper ends with a checkpoint, which must not come between the steps of a test.
        await().until(() -> on.drive.status().wipedUntil().toEpochMilli() > 0);
        return on;
    }

    @Test
    void powerFailureLosesNothingAndNeedsNoRebuild() throws IOException {
        DriveInFolder on = driveIn(disk.folder());
        on.write(1_000, 2_000);
        for (int round = 0; round < 10; round++) {
            AtomicInteger steps = new AtomicInteger();
            CompletableFuture<Void> load = inBackground(() -> {
                while (true) {
                    on.write(100, 1_000, 1_000);
                    on.delete(100, random);
                    if (steps.incrementAndGet() % 2 == 0) {
                        on.drive.checkpoint();
                    }
                }
            });
            await().until(() -> steps.get() > 10);

            LoopDisk.cutPower(List.of(disk));
            assertThatThrownBy(load::join).hasCauseInstanceOf(DriveFailed.class);
            on.close();
            disk.unmount();
            disk.mount();
            on.open(progress -> assertThat(progress.rebuilding()).isFalse());

            assertThat(on.drive.rebuildReason()).isEmpty();
            on.assertContent();
        }
    }

    @Test
    void fullDiskServesAndOpensAndRecoversByItself() throws IOException {
        DriveInFolder on = driveIn(disk.folder());
        on.write(10, 10);
        on.drive.checkpoint();
        long indexBytes = on.drive.status().indexBytes();
        on.write(500, 10);
        disk.fill();

        on.close();
        on.open(_ -> {});
        on.drive.checkpoint();

        on.assertContent();
        assertThat(on.drive.status().indexBytes()).isEqualTo(indexBytes);
        disk.free();
        on.write(10, 10);
        await().until(() -> on.drive.status().indexBytes() > indexBytes);
        on.assertContent();
        assertThat(on.drive.failure()).isEmpty();
        assertThat(on.drive.rebuildReason()).isEmpty();
    }

    @Test
    void rebuildOnAFullDiskUsesTheSpaceOfTheDamagedIndexOrWaitsForSpace() throws IOException {
        DriveInFolder on = driveIn(disk.folder());
        on.close();
        SyntheticDrive synthetic = new SyntheticDrive(disk.folder().resolve("drive-0"), Instant.now());
        synthetic.fill(400_000);
        disk.fill();
        assertThatThrownBy(() -> on.open(_ -> {})).hasMessageContaining("no free space for its index");
        disk.free();
        on.open(_ -> {});
        on.close();

        // This discards the index.
        synthetic.fill(0);
        disk.fill();
        on.open(_ -> {});

        assertThat(on.drive.status().shards()).isEqualTo(400_000);
    }

    @Test
    void diskThatHasBecomeReadOnlyStillServesItsShards() throws IOException {
        DriveInFolder on = driveIn(disk.folder());
        on.write(600, 4_000);
        on.close();
        on.open(_ -> {});

        disk.makeReadOnly();

        await().until(() -> on.drive.failure().isPresent());
        on.assertContent();
    }

    @Test
    void checkpointThatRunsOutOfSpaceHalfwayCanBeRepeated() throws IOException {
        try (IndexStore store =
                new RocksDbStore(Files.createDirectory(disk.folder().resolve("index")))) {
            NavigableMap<byte[], byte[]> rows = IndexStore.newRows();
            rows.put(new byte[] {1}, new byte[1]);
            assertThat(store.write(rows)).isTrue();
            Path space = Files.write(disk.folder().resolve("space"), new byte[1 << 20]);
            disk.fill();
            Files.delete(space);
            rows.put(new byte[] {2}, new byte[4 << 20]);

            for (int attempt = 0; attempt < 2; attempt++) {
                assertThat(store.write(rows)).isFalse();
                assertThat(store.get(new byte[] {1})).hasSize(1);
                assertThat(Files.getFileStore(disk.folder()).getUsableSpace()).isGreaterThan(512 << 10);
            }

            disk.free();
            assertThat(store.write(rows)).isTrue();
            assertThat(store.get(new byte[] {2})).hasSize(4 << 20);
        }
    }

    @Test
    void threeHangingDrivesDoNotStopTheOther33() throws IOException {
        for (int i = 0; i < 36; i++) {
            DriveInFolder on = driveIn(i < 3 ? disk.folder() : folder);
            on.write(10, 10);
            on.drive.checkpoint();
            on.write(10, 10);
        }
        disk.hang();
        List<CompletableFuture<Void>> hanging = drives.subList(0, 3).stream()
                .map(on -> inBackground(on.drive::checkpoint))
                .toList();

        CompletableFuture<Void> others =
                inBackground(() -> drives.subList(3, 36).forEach(on -> {
                    for (int i = 0; i < 5; i++) {
                        on.write(10, 10);
                        on.drive.checkpoint();
                    }
                    on.assertContent();
                }));

        assertThat(others).succeedsWithin(Duration.ofMinutes(2));
        assertThat(hanging).noneMatch(CompletableFuture::isDone);
        disk.resume();
        hanging.forEach(CompletableFuture::join);
        drives.forEach(DriveInFolder::assertContent);
    }

    private static CompletableFuture<Void> inBackground(Runnable work) {
        return CompletableFuture.runAsync(work, Thread.ofPlatform().daemon()::start);
    }
}
