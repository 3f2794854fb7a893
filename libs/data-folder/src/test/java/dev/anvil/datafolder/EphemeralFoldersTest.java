package dev.anvil.datafolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EphemeralFoldersTest {
    @Test
    void commandsUseAnEphemeralStoreOnlyIfThereIsNoOther(@TempDir Path temporary, @TempDir Path usual)
            throws IOException {
        Map<String, String> environment = Map.of("TMPDIR", temporary.toString(), "ANVIL_DATA", usual.toString());
        DataFolder ephemeral = new EphemeralFolders(environment).create();
        assertThat(EphemeralFolders.onlyOr(usual, environment)).isEqualTo(ephemeral.root());
        assertThat(EphemeralFolders.onlyOrDefault(environment))
                .as("with ANVIL_DATA")
                .isEqualTo(usual);

        Path lockOfStoppedStore = Files.createFile(new DataFolder(usual).lock());
        assertThat(EphemeralFolders.onlyOr(usual, environment)).isEqualTo(usual);

        Files.delete(lockOfStoppedStore);
        new EphemeralFolders(environment).create();
        assertThat(EphemeralFolders.onlyOr(usual, environment)).isEqualTo(usual);
    }

    @Test
    void onlyMarkedFoldersInAPrivatePlaceAreListed(@TempDir Path temporary) throws IOException {
        EphemeralFolders folders = new EphemeralFolders(Map.of("TMPDIR", temporary.toString()));
        DataFolder created = folders.create();
        Files.createDirectory(created.root().resolveSibling("real-store"));
        Files.createSymbolicLink(created.root().resolveSibling("link"), created.root());
        assertThat(folders.list()).containsExactly(created);

        Files.setPosixFilePermissions(created.root().resolve(".."), PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThat(folders.list()).isEmpty();
        assertThatThrownBy(folders::create).hasMessageContaining("is not a private folder");
    }
}
