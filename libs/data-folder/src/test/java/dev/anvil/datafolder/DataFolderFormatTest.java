package dev.anvil.datafolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.DataFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataFolderFormatTest {
    @TempDir
    private Path root;

    @Test
    void folderThatAnOperatorHasPreparedGetsTheCurrentFormat() throws IOException {
        DataFolder folder = new DataFolder(root);
        Files.createFile(folder.secrets());
        Files.createFile(folder.settings());
        Files.createDirectories(folder.drives(1).getFirst());

        InstanceLock.acquire(folder).orElseThrow().close();

        assertThat(folder.format()).hasContent(String.valueOf(DataFormat.CURRENT));
        DataFolderFormat.require(folder);
    }

    @ParameterizedTest
    @CsvSource({
        "anvil.lock, 123, rclone",
        "drives.used, '', rclone",
        "anvil.format, " + (DataFormat.CURRENT - 1) + ", rclone",
        "anvil.format, " + (DataFormat.CURRENT + 1) + ", or a newer one",
        "anvil.format, '', is damaged"
    })
    void folderWithAnotherFormatIsRefusedUnchanged(String name, String content, String advice) throws IOException {
        Path file = Files.writeString(root.resolve(name), content);

        assertThatThrownBy(() -> InstanceLock.acquire(new DataFolder(root))).hasMessageContaining(advice);

        assertThat(root.toFile().list()).containsExactly(name);
        assertThat(file).hasContent(content);
    }
}
