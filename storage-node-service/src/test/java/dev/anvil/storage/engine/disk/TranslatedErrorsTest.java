package dev.anvil.storage.engine.disk;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RunsIn(Level.CI)
class TranslatedErrorsTest {
    @Test
    void aFullDiskIsRecognizedInGerman(@TempDir Path locales) throws IOException {
        Files.createSymbolicLink(locales.resolve("de_DE.utf8"), Path.of("/usr/lib/locale/C.utf8"));
        Tool german = new Tool(
                locales,
                Map.of(
                        "LOCPATH",
                        locales.toString(),
                        "LC_ALL",
                        "de_DE.utf8",
                        "CLASSPATH",
                        System.getProperty("java.class.path")));
        assumeTrue(
                german.run("cp", "/proc/version", "/dev/full").output().contains("Speicherplatz"),
                "needs the package libc-l10n");

        german.run(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        getClass().getName())
                .succeeded();
    }

    static void main() throws IOException {
        var devices = new FileSystemDriveDirectory(
                Path.of("/dev"), FileSystemDriveDirectory.DirectIo.NONE, 1, new SharedFileSystemSpace());
        try (DriveFile full = devices.open("full")) {
            assertThatThrownBy(() -> full.write(0, ByteBuffer.allocate(1))).isInstanceOf(DiskFullException.class);
        }
    }
}
