package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.model.NodeId;
import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.Shards.Shard;
import dev.anvil.storage.engine.StorageFailure.DriveFailed;
import dev.anvil.storage.engine.StorageFailure.DriveFull;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory.DirectIo;
import dev.anvil.storage.engine.disk.SharedFileSystemSpace;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A drive on a small file system, which becomes full and read-only. Requires permission to mount it. */
@Timeout(300)
@RunsIn(Level.CI)
class RealDiskIT {
    private static final int UNIT = 100_000;
    private static final DriveSettings SETTINGS = new DriveSettings(
            1 << 20, 64 << 10, 1 << 20, 4 << 20, 64, Duration.ofMinutes(1), 0.5, Duration.ofMillis(50));

    @TempDir
    private Path folder;

    private final Shards shards = new Shards(new SplittableRandom(7));
    private Drive drive;

    @BeforeEach
    void mount() throws IOException, InterruptedException {
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=16m", "anvil-test", folder.toString()), "cannot mount");
        Superblock superblock = Superblock.create(NodeId.create());
        FileSystemDriveDirectory directory =
                new FileSystemDriveDirectory(folder, DirectIo.READS_AND_WRITES, 1, new SharedFileSystemSpace());
        new SuperblockStore(directory).write(superblock);
        drive = Drive.open(
                directory, superblock, SETTINGS, Duration.ZERO, InstantSource.system(), new SplittableRandom(8));
    }

    @AfterEach
    void unmount() throws IOException, InterruptedException {
        if (drive != null) {
            drive.close();
            run("umount", folder.toString());
        }
    }

    @Test
    void fullDriveServesReadsAndDeletions() {
        List<Shard> kept = new ArrayList<>();
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 1_000; i++) {
                        kept.add(sealed());
                    }
                })
                .isInstanceOf(DriveFull.class);
        assertThat(kept.size()).isGreaterThan(80);
        assertThat(drive.status().failure()).isEmpty();
        // The drive measures its space in the background.
        await().until(() -> drive.status().usableBytes() < UNIT + SETTINGS.segmentBytes());
        kept.forEach(this::assertReadable);

        List<ShardId> every = new ArrayList<>();
        for (int i = 0; i < kept.size(); i += 2) {
            every.add(kept.get(i).id());
        }
        assertThat(drive.delete(every).join()).isEqualTo(every.size());
        await().until(() -> drive.status().usableBytes() > 3L << 20);

        Shard fresh = sealed();
        assertReadable(fresh);
        for (int i = 1; i < kept.size(); i += 2) {
            assertReadable(kept.get(i));
        }
    }

    @Test
    void readOnlyFileSystemIsRefused() throws IOException, InterruptedException {
        Shard kept = sealed();
        Superblock superblock = drive.superblock();
        drive.close();
        assumeTrue(run("mount", "-o", "remount,ro", folder.toString()), "cannot remount");
        FileSystemDriveDirectory directory =
                new FileSystemDriveDirectory(folder, DirectIo.READS_AND_WRITES, 1, new SharedFileSystemSpace());
        assertThatThrownBy(() -> new SuperblockStore(directory).read())
                .as("a read-only folder is not opened as a drive")
                .isInstanceOf(IOException.class);
        assertThat(run("mount", "-o", "remount,rw", folder.toString())).isTrue();
        drive = Drive.open(
                directory, superblock, SETTINGS, Duration.ofDays(1), InstantSource.system(), new SplittableRandom(9));
        assertReadable(kept);
    }

    @Test
    void missingFolderFailsTheDriveButOpenFilesAreReadable() throws IOException, InterruptedException {
        Shard kept = sealed();
        assertThat(run("umount", "-l", folder.toString())).isTrue();
        await().until(() -> drive.status().failure().isPresent());
        assertThatThrownBy(this::sealed).isInstanceOf(DriveFailed.class);
        assertReadable(kept);
    }

    private Shard sealed() {
        Shard shard = shards.shard(UNIT);
        Shards.write(drive, shard, false).join();
        return shard;
    }

    private void assertReadable(Shard shard) {
        assertThat(Shards.read(drive, shard.id()).toArray(new byte[0][]))
                .isDeepEqualTo(shard.units().toArray(new byte[0][]));
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0;
    }
}
