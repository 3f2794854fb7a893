package dev.anvil.standalone.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.datafolder.DataFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InvitationsTest {
    @Test
    void linkToAnotherFolderIsNotFollowed(@TempDir Path data, @TempDir Path other) throws IOException {
        DataFolder folder = new DataFolder(data);
        Files.createFile(other.resolve("valuable"));
        Files.createSymbolicLink(folder.invitations(), other);

        assertThatThrownBy(() -> new Invitations(folder).create(Instant.EPOCH, Duration.ofMinutes(1), "a test"))
                .hasMessageContaining("invitations is a symbolic link");

        assertThat(other.toFile().list()).containsExactly("valuable");
    }
}
