package dev.anvil.postgres.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporaryPostgresTest {
    @Test
    void leavesDrivesOnItsFileSystemTheSpaceBelowWhichHistoryIsDeleted(@TempDir Path folder) throws IOException {
        Path drive = Files.createDirectory(folder.resolve("drive-1"));
        Files.write(drive.resolve("segment-00000001.log"), new byte[8_500]);

        assertThat(TemporaryPostgres.neededBytes(folder, 1, List.of(drive, folder.resolve("missing"))))
                .isEqualTo(TemporaryPostgres.neededBytes(folder, 1, List.of()) + 170);
    }
}
