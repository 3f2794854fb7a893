package dev.anvil.cli.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reproducible builds, encrypted containers and {@code cp -p} change files without changing their size and time. */
class ChangedFileTest {
    private final Path file;

    ChangedFileTest(@TempDir Path folder) throws IOException {
        file = folder.resolve("file");
        Files.setLastModifiedTime(Files.writeString(file, "old"), FileTime.fromMillis(0));
    }

    @Test
    void aChangeThatKeepsSizeAndTimeIsNoticed() throws IOException {
        TransferItem.LocalFile listed = (TransferItem.LocalFile) TransferItem.LocalFile.read(file);
        overwrite();
        assertThatIOException().isThrownBy(listed::requireUnchanged);
    }

    @Test
    void theUploadOfAChangedFileIsNotResumed() throws IOException {
        Path interrupted = uploadEntry();
        assertThat(uploadEntry()).isEqualTo(interrupted);
        overwrite();
        assertThat(uploadEntry()).isNotEqualTo(interrupted);
    }

    @Test
    void theRemovalOfAnotherHardLinkIsNoChange() throws IOException {
        Path link = Files.createLink(file.resolveSibling("link"), file);
        TransferItem.LocalFile listed = (TransferItem.LocalFile) TransferItem.LocalFile.read(file);
        Files.delete(link);
        assertThatNoException().isThrownBy(listed::requireUnchanged);
    }

    private Path uploadEntry() throws IOException {
        return new ResumableUploads(Map.of())
                .entry(
                        "server",
                        new TransferLocation.Remote("b", "k"),
                        file,
                        new UploadPartSizes(3, UploadPartSizes.MIN_PART_BYTES));
    }

    /** Repeats the write until the clock of the file system has advanced. */
    private void overwrite() throws IOException {
        Object before = Files.getAttribute(file, "unix:ctime");
        while (Files.getAttribute(file, "unix:ctime").equals(before)) {
            Files.setLastModifiedTime(Files.writeString(file, "new"), FileTime.fromMillis(0));
        }
    }
}
