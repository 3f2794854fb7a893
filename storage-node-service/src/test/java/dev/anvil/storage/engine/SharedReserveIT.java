package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.model.NodeId;
import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.Shards.Shard;
import dev.anvil.storage.engine.StorageFailure.DriveFull;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory.DirectIo;
import dev.anvil.storage.engine.disk.SharedFileSystemSpace;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Six drives on one small file system share its reserve. Requires permission to mount it. */
@Timeout(300)
@RunsIn(Level.CI)
class SharedReserveIT {
    private static final int DRIVES = 6;
    private static final int UNIT = 50_000;
    private static final long RESERVE = 4 << 20;
    private static final DriveSettings SETTINGS =
            new DriveSettings(1 << 20, 0, 1 << 20, RESERVE, 64, Duration.ofMinutes(1), 0.5, Duration.ofMillis(20));

    @TempDir
    private Path folder;

    private final Shards shards = new Shards(new SplittableRandom(7));
    private final List<Drive> drives = new ArrayList<>();

    @BeforeEach
    void openDrives() throws IOException, InterruptedException {
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=48m", "anvil-test", folder.toString()), "cannot mount");
        SharedFileSystemSpace space = new SharedFileSystemSpace();
        for (int i = 0; i < DRIVES; i++) {
            Path own = folder.resolve("drive-" + i);
            FileSystemDriveDirectory.createFolder(own);
            FileSystemDriveDirectory directory = new FileSystemDriveDirectory(own, DirectIo.NONE, DRIVES, space);
            Superblock superblock = Superblock.create(NodeId.create());
            new SuperblockStore(directory).write(superblock);
            drives.add(Drive.open(
                    directory, superblock, SETTINGS, Duration.ZERO, InstantSource.system(), new SplittableRandom(i)));
        }
    }

    @AfterEach
    void closeDrives() throws IOException, InterruptedException {
        for (Drive drive : drives) {
            drive.close();
        }
        if (!drives.isEmpty()) {
            run("umount", folder.toString());
        }
    }

    @Test
    void deletionsOnFullDrivesFreeSpaceWithoutUsingUpTheReserve() throws IOException {
        List<List<Shard>> kept = new ArrayList<>();
        drives.forEach(_ -> kept.add(new ArrayList<>()));
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 10_000; i++) {
                        Shard shard = shards.shard(UNIT);
                        Shards.write(drives.get(i % DRIVES), shard, false).join();
                        kept.get(i % DRIVES).add(shard);
                    }
                })
                .isInstanceOf(DriveFull.class);
        assertThat(free()).as("free bytes on the full file system").isGreaterThan(RESERVE - (1 << 20));

        for (int i = 0; i < DRIVES; i++) {
            List<ShardId> everyThird = new ArrayList<>();
            for (int j = 0; j < kept.get(i).size(); j += 3) {
                everyThird.add(kept.get(i).get(j).id());
            }
            assertThat(drives.get(i).delete(everyThird).join()).isEqualTo(everyThird.size());
        }

        long min = free();
        long limit = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (free() < RESERVE + (3 << 20)) {
            assertThat(System.nanoTime()).as("compaction frees no space").isLessThan(limit);
            min = Math.min(min, free());
            LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(200));
        }
        assertThat(min).as("minimum of free bytes for other processes").isGreaterThan(RESERVE / 2 - (512 << 10));
    }

    private long free() throws IOException {
        return Files.getFileStore(folder).getUsableSpace();
    }

    private static boolean run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0;
    }
}
