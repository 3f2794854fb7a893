package dev.anvil.standalone.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.model.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class DriveFoldersTest {
    private final List<String> notices = new ArrayList<>();

    @TempDir
    private Path root;

    @Test
    void usedDrivesThatAreAllEmptyPreventTheStart() throws Exception {
        DataFolder folder = new DataFolder(root);
        DriveFolders drives = new DriveFolders(folder, folder.drives(2));
        drives.requireMounted();
        drives.create(notices::add);
        drives.requireMounted();
        drives.markAsUsed();
        assertThatThrownBy(drives::requireMounted)
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("mount the disks");

        Files.createFile(folder.drives(2).getLast().resolve("superblock-1"));
        drives.requireMounted();
    }

    @Test
    @Timeout(60)
    void mountThatHangsIsNamedUnlessAnotherOneHasADrive() throws IOException {
        DataFolder folder = new DataFolder(root);
        List<Path> paths = folder.drives(3);
        DriveFolders drives = new DriveFolders(folder, paths);
        drives.create(notices::add);
        drives.markAsUsed();
        CompletableFuture<Boolean> hanging = new CompletableFuture<>();
        try {
            drives.requireMounted(
                    drive -> drive.equals(paths.getFirst()) ? hanging.join() : drive.equals(paths.get(1)));

            assertThatThrownBy(() -> new DriveFolders(folder, paths, Duration.ofMillis(200))
                            .requireMounted(drive -> !drive.equals(paths.getFirst()) || hanging.join()))
                    .isInstanceOf(CommandFailure.class)
                    .hasMessageContaining("no answer from " + paths.getFirst());
        } finally {
            hanging.complete(true);
        }
    }

    @Test
    void deletedDriveIsNotReplacedSilently() throws IOException {
        DataFolder folder = new DataFolder(root);
        DriveFolders drives = new DriveFolders(folder, folder.drives(2));
        drives.create(notices::add);
        drives.markAsUsed();
        Files.delete(folder.drives(2).getFirst());

        drives.create(notices::add);

        assertThat(notices).singleElement().asString().contains("drive-1 did not exist");
        assertThat(folder.usedDriveCount()).isEqualTo(2);
    }

    @Test
    void linkToAnUnmountedDiskIsLeftAlone() throws IOException {
        DataFolder folder = new DataFolder(root);
        Files.createDirectories(folder.drives());
        Files.createSymbolicLink(folder.drives(2).getFirst(), root.resolve("mnt/disk/anvil"));

        new DriveFolders(folder, folder.drives(2)).create(notices::add);

        assertThat(root.resolve("mnt")).doesNotExist();
        assertThat(folder.drives(2).getLast()).isDirectory();
    }
}
