package dev.anvil.storage.drive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.NodeId;
import dev.anvil.storage.engine.Superblock;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory;
import dev.anvil.storage.engine.disk.SharedFileSystemSpace;
import dev.anvil.storage.engine.index.IndexStore;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.LoopDisk;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IndexFoldersTest {
    private final Superblock superblock = Superblock.create(NodeId.create());

    @TempDir
    private Path drive;

    @TempDir
    private Path ssd;

    @ParameterizedTest
    @CsvSource({
        "'', true, true, true",
        "'', true, false, false",
        "'', false, true, false",
        "off, true, true, false",
        "/missing, true, true, false"
    })
    void aRotatingDriveUsesTheSsdOfTheDataFolder(String setting, boolean onSsd, boolean rotating, boolean used)
            throws IOException {
        IndexFolders folders = IndexFolders.of(setting, Optional.of(ssd), _ -> onSsd);

        assertThat(folders.prepare(drive, superblock, rotating).isPresent()).isEqualTo(used);
    }

    @Test
    @RunsIn(Level.DRIVES)
    void anIndexReturnsToItsDriveWhenTheSsdIsFull() throws IOException {
        LoopDisk.assumeLoopDevices();
        LoopDisk disk = new LoopDisk(ssd.resolve("image"), ssd.resolve("mounted"));
        IndexFolders folders = IndexFolders.of(disk.folder().toString(), Optional.empty(), _ -> false);
        NavigableMap<byte[], byte[]> rows = IndexStore.newRows();
        rows.put(new byte[] {1}, new byte[] {2});
        disk.mount();
        try {
            try (IndexStore index = openIndex(folders)) {
                assertThat(index.write(rows)).isTrue();
                disk.fill();
                assertThatThrownBy(() -> index.write(rows)).isInstanceOf(IOException.class);
            }
            try (IndexStore index = openIndex(folders)) {
                assertThat(index.get(new byte[] {1})).containsExactly(2);
                assertThat(index.write(rows)).isTrue();
            }
        } finally {
            disk.unmount();
        }
    }

    private IndexStore openIndex(IndexFolders folders) throws IOException {
        FileSystemDriveDirectory directory = new FileSystemDriveDirectory(
                drive, FileSystemDriveDirectory.DirectIo.NONE, 1, new SharedFileSystemSpace());
        folders.prepare(drive, superblock, true).ifPresent(directory::setIndexes);
        return directory.openIndex(superblock.drive());
    }

    @Test
    void anIndexMovesToTheSsdAndIsDeletedAfterItsDrive() throws IOException {
        IndexFolders folders = IndexFolders.of(ssd.toString(), Optional.empty(), _ -> false);
        Path index = folders.prepare(drive, superblock, false)
                .orElseThrow()
                .resolve(superblock.drive().toString());
        Files.writeString(index.resolve("CURRENT"), "outdated");
        Path own = Files.createDirectories(drive.resolve("index").resolve(index.getFileName()));
        Files.writeString(own.resolve("CURRENT"), "newer");

        assertThat(folders.prepare(drive, superblock, false)).isPresent();
        assertThat(folders.prepare(drive, superblock, false)).isPresent();
        LocalDrive absent = new LocalDrive.Refused(drive, Optional.of(superblock.drive()), "not mounted");
        folders.deleteUnused(new LocalDrives(superblock.node(), List.of(absent)));
        assertThat(index.resolve("CURRENT")).hasContent("newer");
        assertThat(own).doesNotExist();

        folders.deleteUnused(new LocalDrives(superblock.node(), List.of()));
        assertThat(index).doesNotExist();
    }
}
