package dev.anvil.storage.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.anvil.runtime.membership.AnnouncementSource;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeAnnouncement;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.v1.DriveState;
import dev.anvil.storage.v1.DriveStatus;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.FileSystemUtils;

/**
 * The drives that a node opens and reports at its start, if some are in use, belong to another catalogue, or are
 * missing.
 */
@RunsIn(Level.CI)
class DrivesAtStartIT {
    @TempDir
    Path root;

    private RunningNode node;

    @BeforeEach
    void start() {
        node = RunningNode.start(root, 2);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void secondNodeOnTheSameDrivesDoesNotStart() {
        assertThatThrownBy(() -> RunningNode.start(root, 2).close())
                .rootCause()
                .hasMessageContaining("no drive can be opened")
                .hasMessageContaining("used by another storage node");
        assertThat(node.drives()).hasSize(2);
    }

    @Test
    void driveOfAnotherNodeMustBeAdopted() throws IOException {
        node.close();
        Path other = root.resolve("other");
        RunningNode.start(other, 1).close();
        Files.move(other.resolve("drive-1"), root.resolve("drive-3"));

        node = RunningNode.start(root, 3);
        assertThat(node.drives()).extracting(DriveStatus::getState).contains(DriveState.DRIVE_STATE_FAILED);
        assertThat(node.drives())
                .extracting(DriveStatus::getProblem)
                .anyMatch(problem -> problem.contains("belongs to node"));
        node.close();
        node = RunningNode.start(root, 3, "--anvil.storage.adopt-drives=true");
        assertThat(node.drives()).extracting(DriveStatus::getState).containsOnly(DriveState.DRIVE_STATE_UP);
    }

    @Test
    void announcesItsDrives() {
        node.close();
        node = RunningNode.start(
                root,
                2,
                "--MEMBERSHIP_ADDRS=127.0.0.1:1",
                "--ANVIL_ZONE=z1",
                "--spring.main.web-application-type=none");

        NodeAnnouncement self = node.bean(AnnouncementSource.class).describe().orElseThrow();
        assertThat(self.role()).isEqualTo(NodeRole.STORAGE);
        assertThat(self.address()).isEqualTo(new HostPort("127.0.0.1", node.port()));
        assertThat(self.zone()).isEqualTo("z1");
        assertThat(self.drives())
                .hasSize(2)
                .allSatisfy(
                        view -> assertThat(view.writable() && view.readable()).isTrue())
                .extracting(view -> view.id().toString())
                .containsExactlyElementsOf(
                        node.drives().stream().map(DriveStatus::getDriveId).toList());
    }

    @Test
    void missingDriveIsAnnouncedAsFailed() throws Exception {
        String kept = node.drives().getFirst().getDriveId();
        String lost = node.drives().getLast().getDriveId();
        node.close();
        Files.move(root.resolve("drive-2"), root.resolve("pulled"));
        node = RunningNode.start(
                root,
                2,
                "--MEMBERSHIP_ADDRS=127.0.0.1:1",
                "--anvil.storage.drives=" + root.resolve("drive-1") + "," + root.resolve("drive-2"));

        assertThat(node.bean(AnnouncementSource.class).describe().orElseThrow().drives())
                .extracting(view -> view.id().toString(), DriveView::writable, DriveView::readable)
                .containsExactly(tuple(kept, true, true), tuple(lost, false, false));
        assertThat(node.get("/actuator/prometheus")).contains("anvil_storage_drive_failed{drive=\"" + lost + "\"} 1.0");
        DriveView.Details missing = announced().getLast().details();
        assertThat(missing.folder()).isEqualTo(root.resolve("drive-2").toString());
        assertThat(missing.problem()).contains("does not exist");

        node.close();
        node = RunningNode.start(root, 2, "--MEMBERSHIP_ADDRS=127.0.0.1:1");
        assertThat(announced())
                .extracting(view -> view.details().replaced().map(Object::toString))
                .containsExactly(Optional.empty(), Optional.of(lost));
        assertThat(announced().getLast().details().device())
                .isEqualTo(Files.getFileStore(root).name());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "elsewhere"})
    void newDriveReplacesTheMissingOneAlthoughTheOthersHaveMoved(String parent) throws IOException {
        String lost = node.drives().getFirst().getDriveId();
        node.close();
        Files.move(root.resolve("drive-1"), root.resolve("pulled"));
        Path moved = Files.createDirectories(root.resolve(parent));
        Files.move(root.resolve("drive-2"), moved.resolve("drive-1"));

        node = RunningNode.start(moved, 2, "--MEMBERSHIP_ADDRS=127.0.0.1:1");

        assertThat(announced())
                .extracting(view -> view.details().replaced().map(Object::toString))
                .containsExactly(Optional.empty(), Optional.of(lost));
    }

    @Test
    void emptyMountPointAtAnotherPathDoesNotBecomeADrive() throws IOException {
        String lost = node.drives().getLast().getDriveId();
        node.close();
        Path disk = Files.createTempDirectory(Path.of("/dev/shm"), "anvil-test");
        try {
            try (Stream<Path> files = Files.list(root.resolve("drive-1"))) {
                for (Path file : files.filter(
                                path -> path.getFileName().toString().matches("superblock-.*|drives-.*"))
                        .toList()) {
                    Files.copy(file, disk.resolve(file.getFileName()));
                }
            }
            Path moved = Files.createDirectory(root.resolve("elsewhere"));
            Files.createSymbolicLink(moved.resolve("drive-1"), disk);

            node = RunningNode.start(moved, 2, "--MEMBERSHIP_ADDRS=127.0.0.1:1");

            assertThat(announced().getLast().id()).hasToString(lost);
            assertThat(announced().getLast().details().problem()).contains("no disk is mounted");
        } finally {
            node.close();
            FileSystemUtils.deleteRecursively(disk);
        }
    }

    private List<DriveView> announced() {
        return node.bean(AnnouncementSource.class).describe().orElseThrow().drives();
    }
}
