package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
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
