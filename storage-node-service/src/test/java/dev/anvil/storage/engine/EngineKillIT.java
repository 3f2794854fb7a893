package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.NodeId;
import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory.DirectIo;
import dev.anvil.storage.engine.disk.SharedFileSystemSpace;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a process that writes to a real drive with SIGKILL, several times. */
@RunsIn(Level.CI)
class EngineKillIT {
    private static final int KILLS = 4;
    private static final int LINES_BEFORE_KILL = 3_000;

    @TempDir
    Path folder;

    private final Set<ShardId> acknowledged = new HashSet<>();
    private final Set<ShardId> deleting = new HashSet<>();
    private final Set<ShardId> deleted = new HashSet<>();

    @Test
    void acknowledgedShardsSurviveAKill() throws Exception {
        FileSystemDriveDirectory directory =
                new FileSystemDriveDirectory(folder, DirectIo.READS_AND_WRITES, 1, new SharedFileSystemSpace());
        Superblock superblock = Superblock.create(NodeId.create());
        new SuperblockStore(directory).write(superblock);
        for (int kill = 0; kill < KILLS; kill++) {
            runAndKill(Seed.value() + kill);
            try (Drive drive = Drive.open(
                    directory,
                    superblock,
                    EngineProcess.SETTINGS,
                    Duration.ofDays(1),
                    InstantSource.system(),
                    new SplittableRandom(Seed.value()))) {
                check(drive);
            }
        }
        assertThat(acknowledged).isNotEmpty();
        assertThat(deleted).isNotEmpty();
    }

    private void runAndKill(long seed) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        EngineProcess.class.getName(),
                        folder.toString(),
                        Long.toString(seed))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.US_ASCII))) {
            for (int i = 0; i < LINES_BEFORE_KILL; i++) {
                note(lines.readLine());
            }
            // Uses the handle, because the process object would discard the remaining output.
            assertThat(process.toHandle().destroyForcibly()).isTrue();
            // Reads the remaining output, whose last line may be incomplete.
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.length() == 38) {
                    note(line);
                }
            }
        } finally {
            process.destroyForcibly();
            assertThat(process.waitFor(10, TimeUnit.SECONDS)).isTrue();
        }
    }

    private void note(String line) {
        ShardId id = new ShardId(UUID.fromString(line.substring(2)));
        switch (line.charAt(0)) {
            case '+' -> acknowledged.add(id);
            case '?' -> {
                acknowledged.remove(id);
                deleting.add(id);
            }
            case '-' -> {
                deleting.remove(id);
                deleted.add(id);
            }
            default -> throw new IllegalArgumentException(line);
        }
    }

    private void check(Drive drive) {
        Set<ShardId> there = new HashSet<>();
        for (SealedShard shard : drive.list(Optional.empty(), 1_000_000)) {
            if (!drive.contains(shard.id())) {
                // The kill has interrupted its upload.
                assertThat(drive.missing(List.of(shard.id()))).hasSize(1);
                assertThat(deleted).doesNotContain(shard.id());
                continue;
            }
            there.add(shard.id());
            int units = drive.units(shard.id());
            for (int stripe = 0; stripe < units; stripe++) {
                ByteBuffer unit = drive.read(shard.id(), stripe).buffer();
                assertThat(unit)
                        .as("unit %s of %s", stripe, shard)
                        .isEqualTo(EngineProcess.content(shard.id(), stripe, (int) (shard.length() / units)));
            }
        }
        assertThat(there).as("acknowledged shards").containsAll(acknowledged);
        assertThat(there).as("deleted shards").doesNotContainAnyElementsOf(deleted);
        assertThat(drive.damageAtStart()).as("a kill is no damage").isEmpty();
        acknowledged.addAll(there);
        deleting.clear();
    }
}
