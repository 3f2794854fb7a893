package dev.anvil.storage.drive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.engine.Drive;
import dev.anvil.storage.engine.UnitData;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.unit.DataSize;

@Timeout(300)
class DriveReopenerTest {
    @TempDir
    private Path root;

    private final CountDownLatch diskAnswers = new CountDownLatch(1);
    private final AtomicReference<String> hangingThread = new AtomicReference<>();
    private volatile boolean diskHangs;
    private volatile ClusterView view = ClusterView.EMPTY;
    private Instant now = Instant.now();
    private DriveOpener opener;
    private LocalDrives drives;
    private DriveReopener reopener;

    @BeforeEach
    void open() throws IOException {
        StorageSettings settings = new StorageSettings(
                "",
                root.toString(),
                2,
                false,
                DataSize.ofMegabytes(1),
                DataSize.ofMegabytes(1),
                true,
                Duration.ofHours(1),
                DataSize.ofMegabytes(64),
                Duration.ofMillis(20),
                DataSize.ofMegabytes(1),
                Duration.ofDays(1),
                "",
                "",
                "");
        MemoryAccount buffers = new MemoryBudget(1 << 30, 1 << 30).openShare("drive-buffers", MemoryArea.DIRECT, 26);
        opener = new DriveOpener(settings, MissingMountDetector.OF_THIS_MACHINE, buffers, this::clock);
        drives = opener.openAll();
        reopener = new DriveReopener(
                drives,
                new DriveChanges(
                        drives, opener, settings, MissingMountDetector.OF_THIS_MACHINE, Optional.of(() -> view)),
                () -> now);
    }

    /** Can let the scrub thread of a drive hang, like a thread that waits for a broken disk. */
    private Instant clock() {
        String thread = Thread.currentThread().getName();
        if (thread.startsWith("scrub-") && diskHangs && hangingThread.compareAndSet(null, thread)) {
            try {
                diskAnswers.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
        return Instant.now();
    }

    @AfterEach
    void close() {
        diskAnswers.countDown();
        opener.close();
    }

    @Test
    void reopensADriveThatReturns() throws Exception {
        DriveId id = drives.open().getFirst().id();
        ShardId shard = ShardId.create(now);
        byte[] bytes = {1, 2, 3};
        drive(id)
                .appendLast(shard, UnitData.of(0, ByteBuffer.wrap(bytes)), bytes.length)
                .join();
        Drive before = drive(id);

        Files.move(root.resolve("drive-1"), root.resolve("elsewhere"));
        await().until(() -> before.status().failure().isPresent());
        reopener.reopenFailedDrives();
        assertThat(drive(id)).as("open files of the drive are still readable").isSameAs(before);
        assertThat(before.read(shard, 0).buffer().remaining()).isEqualTo(3);

        Files.move(root.resolve("elsewhere"), root.resolve("drive-1"));
        reopener.reopenFailedDrives();
        assertThat(drive(id)).isNotSameAs(before);
        assertThat(drive(id).status().failure()).isEmpty();
        assertThat(drive(id).read(shard, 0).buffer().remaining()).isEqualTo(3);
        drive(id)
                .appendLast(ShardId.create(now), UnitData.of(0, ByteBuffer.wrap(bytes)), bytes.length)
                .join();
        assertThat(drives.open()).hasSize(2);
    }

    @Test
    void retriesAFailingDriveLessOften() throws Exception {
        DriveId id = drives.open().getFirst().id();
        fail(id);
        reopener.reopenFailedDrives();
        Drive first = drive(id);
        assertThat(first.status().failure()).isEmpty();
        fail(id);
        reopener.reopenFailedDrives();
        assertThat(drive(id)).as("before the pause has passed").isSameAs(first);
        now = now.plusSeconds(3);
        reopener.reopenFailedDrives();
        assertThat(drive(id).status().failure()).isEmpty();
        fail(id);
        now = now.plusSeconds(3);
        reopener.reopenFailedDrives();
        assertThat(drive(id).status().failure())
                .as("before the doubled pause has passed")
                .isPresent();
    }

    @Test
    void hangingDriveDoesNotDelayOthers() throws Exception {
        opener.close();
        diskHangs = true;
        open();
        await().until(() -> hangingThread.get() != null);
        List<Drive> before = drives.open().stream().map(LocalDrive.Open::drive).toList();
        Files.move(root.resolve("drive-1"), root.resolve("elsewhere-1"));
        Files.move(root.resolve("drive-2"), root.resolve("elsewhere-2"));
        await().until(() ->
                before.stream().allMatch(drive -> drive.status().failure().isPresent()));
        Files.move(root.resolve("elsewhere-1"), root.resolve("drive-1"));
        Files.move(root.resolve("elsewhere-2"), root.resolve("drive-2"));

        reopener.reopenFailedDrives();

        assertThat(drives.open())
                .filteredOn(open -> open.drive().status().failure().isEmpty())
                .singleElement()
                .satisfies(open ->
                        assertThat(hangingThread.get()).doesNotContain(open.id().toString()));
        diskAnswers.countDown();
        await().until(() -> drives.open().stream()
                .allMatch(open -> open.drive().status().failure().isEmpty()));
    }

    @Test
    void recognizesAnotherDriveInTheSameFolder() throws Exception {
        DriveId id = drives.open().getFirst().id();
        Files.move(root.resolve("drive-1"), root.resolve("elsewhere"));
        await().until(() -> drive(id).status().failure().isPresent());
        Files.createDirectories(root.resolve("drive-1"));
        reopener.reopenFailedDrives();
        assertThat(drives.find(id))
                .as("an empty folder is not opened as the drive")
                .isPresent();
        assertThat(root.resolve("drive-1")).isEmptyDirectory();
    }

    @Test
    void driveOfARemovedNodeStaysUntilTheViewShowsThatItWasRemovedHere() throws Exception {
        Set<DriveId> adopted = Set.of(drives.open().getLast().id());
        List<List<NodeView>> beforeAnnouncement = List.of(List.of(), List.of(nodeWithFirstDrive(NodeState.SUSPECT)));
        for (List<NodeView> nodes : beforeAnnouncement) {
            view = ClusterView.of(1, false, nodes, adopted, Map.of());
            reopener.reopenFailedDrives();
            assertThat(drives.open()).hasSize(2);
        }

        view = ClusterView.of(2, false, List.of(nodeWithFirstDrive(NodeState.UP)), adopted, Map.of());
        reopener.reopenFailedDrives();
        await().until(() -> drives.all().size() == 1);
    }

    private NodeView nodeWithFirstDrive(NodeState state) {
        DriveView first = new DriveView(drives.open().getFirst().id(), 1, 0, true, true);
        return new NodeView(
                drives.node(), NodeRole.STORAGE, new HostPort("node", 1), "", state, now, List.of(first), false);
    }

    private void fail(DriveId id) throws IOException {
        Drive drive = drive(id);
        Files.move(root.resolve("drive-1"), root.resolve("elsewhere"));
        await().until(() -> drive.status().failure().isPresent());
        Files.move(root.resolve("elsewhere"), root.resolve("drive-1"));
    }

    private Drive drive(DriveId id) {
        return drives.find(id).orElseThrow();
    }
}
