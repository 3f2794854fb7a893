package dev.anvil.cli.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDownloadTest {
    @TempDir
    private Path folder;

    private Path partial() throws IOException {
        return Files.writeString(folder.resolve(".anvil-1.part"), "abc");
    }

    @Test
    void ownPartialFileIsContinued() throws IOException {
        Path partial = partial();
        FileDownload.preparePartial(partial);
        assertThat(partial).hasContent("abc");
    }

    @Test
    void linkIsNotContinued() throws IOException {
        Path target = partial();
        Path link = Files.createSymbolicLink(folder.resolve(".anvil-2.part"), target);
        FileDownload.preparePartial(link);
        assertThat(link).isEmptyFile();
        assertThat(target).hasContent("abc");
    }

    @Test
    @RunsIn(Level.CI)
    void partialFileOfAnotherUserIsNotContinued() throws IOException {
        assumeTrue(Files.getAttribute(folder, "unix:uid").equals(0), "only root can change the owner of a file");
        Path planted = Files.setAttribute(partial(), "unix:uid", 65_534);
        FileDownload.preparePartial(planted);
        assertThat(planted).isEmptyFile();
        assertThat(Files.getAttribute(planted, "unix:uid")).isEqualTo(0);
    }
}
