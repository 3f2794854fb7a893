package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.model.DriveId;
import dev.anvil.storage.drive.DriveCandidate;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RunsIn(Level.CI)
class DegradedStartIT {
    @TempDir
    private Path folder;

    @Test
    void startsWithABrokenDriveAndFullDrives() throws Exception {
        Path data = folder.resolve("data");
        // Scripts often export the path of the command under this name.
        Instance.up(data, Map.of("ANVIL", "/usr/bin/anvil")).close();
        for (Path superblock : superblocks(data.resolve("drives/drive-1"))) {
            Files.write(superblock, new byte[100]);
        }
        try (Instance up = Instance.up(data, Map.of("ANVIL_STORAGE_RESERVE", "1000TB"))) {
            assertThat(up.output()).contains("WARNING: only 0 of 6 drives accept data");
        }
    }

    /** A named pipe in the index holds up the drive, and then makes it rebuild the index. */
    @Test
    @RunsIn(Level.OPERATIONS)
    void servesAndShowsADriveThatIsStillLoading() throws Exception {
        Path data = folder.resolve("data");
        Tool tool = new Tool(folder, Map.of());
        String file =
                Files.writeString(folder.resolve("file"), "x".repeat(300_000)).toString();
        try (Instance up = Instance.up(data, Map.of())) {
            up.anvil("mb", "photos").succeeded();
            up.anvil("cp", file, "s3://photos/before").succeeded();
        }
        Path drive = data.resolve("drives/drive-1");
        DriveId id = new DriveCandidate(drive).drive().orElseThrow().drive();
        Path pipe = drive.resolve("index/" + id + "/CURRENT");
        Files.delete(pipe);
        tool.run("mkfifo", pipe.toString()).succeeded();

        try (Instance up = Instance.up(data, Map.of())) {
            up.anvil("cp", "s3://photos/before", "-").succeeded();
            await().untilAsserted(
                            () -> assertThat(up.anvil("status").succeeded().output())
                                    .contains("is loading its index (0 %)", "1 drive is loading")
                                    .doesNotContain("has failed"));
            String health = up.env().get("ANVIL_MANAGEMENT") + "/actuator/health/services";
            assertThat(tool.run("curl", "-fsS", health).succeeded().output()).contains("LOADING");

            OutputStream writer = Files.newOutputStream(pipe);
            Files.delete(pipe);
            writer.close();
            await().untilAsserted(() -> assertThat(up.anvil("status").output()).doesNotContain("loading", "missing"));
            assertThat(up.log()).contains("Index rebuilt");
            up.anvil("admin", "verify").succeeded();
        }
    }

    private static List<Path> superblocks(Path drive) throws IOException {
        try (Stream<Path> files = Files.list(drive)) {
            List<Path> found = files.filter(
                            file -> file.getFileName().toString().startsWith("superblock-"))
                    .toList();
            assertThat(found).isNotEmpty();
            return found;
        }
    }
}
