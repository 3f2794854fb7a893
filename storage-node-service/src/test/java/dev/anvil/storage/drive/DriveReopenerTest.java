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
import dev.anvil.storage.engine.SyntheticDrive;
import dev.anvil.storage.engine.UnitData;
import dev.anvil.storage.engine.disk.RunBuffers;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.unit.DataSize;

@Timeout(300)
class DriveReopenerTest {
    private static final int HOLLOW_SHARDS = 30_000;

    @TempDir
    private Path root;

    private final CountDownLatch diskAnswers = new CountDownLatch(1);
    private final AtomicReference<String> hangingThread = new AtomicReference<>();
    private final CompletableFuture<Boolean> rebuildContinues = new CompletableFuture<>();
    private volatile boolean rebuildIsSlow;
    private volatile Duration skew = Duration.ZERO;
    private volatile boolean diskHangs;
    private volatile ClusterView view = ClusterView.EMPTY;
    private Instant now = Instant.now();
    private DriveOpener opener;
    private LocalDrives drives;
    private DriveChanges changes;
    private DriveReopener reopener;
    private StorageNodeAnnouncementSource announcements;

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
                Duration.ofMillis(20),
                Duration.ofDays(1),
                "",
                "",
                "",
                "");
        MemoryAccount buffers = new MemoryBudget(1 << 30, 1 << 30).openShare("drive-buffers", MemoryArea.DIRECT, 26);
        opener = new DriveOpener(settings, MissingMountDetector.OF_THIS_MACHINE, buffers, RunBuffers.NONE, this::clock);
        drives = opener.openAll();
        changes = new DriveChanges(
                drives, opener, settings, MissingMountDetector.OF_THIS_MACHINE, Optional.of(() -> view));
        reopener = new DriveReopener(drives, changes, () -> now);
        announcements = new StorageNodeAnnouncementSource(settings, "", drives, () -> true);
    }

    /** Can let the scrub of a drive hang, or a rebuild after some slow steps, as a broken disk would. */
    private Instant clock() {
        String thread = Thread.currentThread().getName();
        if (thread.startsWith("scrub-") && diskHangs && hangingThread.compareAndSet(null, thread)) {
            try {
                diskAnswers.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
        if (thread.equals("load-drive-1") && rebuildIsSlow) {
            if (skew.compareTo(DriveLoad.SHORT_REBUILD.multipliedBy(20)) < 0) {
                skew = skew.plus(DriveLoad.SHORT_REBUILD);
            } else {
                rebuildContinues.join();
            }
        }
        return Instant.now().plus(skew);
    }

    @AfterEach
    void close() {
        diskAnswers.countDown();
        rebuildContinues.complete(true);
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

    @Test
    void rebuildingDriveHoldsUpNoOtherAndIsLoadingOnlyWhileItMakesProgress() throws Exception {
        DriveId id = restartWithSlowRebuild();
        assertThat(drives.open()).hasSize(1);
        assertThat(announced(id).readable()).isFalse();
        assertThat(announced(id).details().loading()).isTrue();
        assertThat(announced(id).details().problem()).matches("rebuilding its index \\([1-9][0-9]? %\\)");
        assertThat(new DrivesHealth(drives).health().getStatus()).isEqualTo(DrivesHealth.LOADING);

        skew = skew.plus(DriveLoad.STALL_LIMIT);
        assertThat(announced(id).details().loading()).isFalse();
        assertThat(announced(id).details().problem()).startsWith("no progress for 2 minutes");

        rebuildContinues.complete(true);
        reopenUntil(() -> announced(id).readable());
        assertThat(drive(id).status().shards()).isEqualTo(HOLLOW_SHARDS);
    }

    @Test
    void driveThatIsReleasedWhileItLoadsStaysClosedUntilItIsAdded() throws Exception {
        DriveId id = restartWithSlowRebuild();
        CompletableFuture<LocalDrive> release = CompletableFuture.supplyAsync(() -> changes.release(id));
        await().until(() -> !announced(id).details().loading());
        rebuildContinues.complete(true);
        release.join();
        reopener.reopenFailedDrives();
        assertThat(drives.find(id)).isEmpty();

        changes.add(root.resolve("drive-1"), true);
        reopenUntil(() -> announced(id).readable());
        assertThat(drive(id).status().shards()).isEqualTo(HOLLOW_SHARDS);
    }

    @Test
    void rebuildThatFailsIsAnnouncedAndRepeated() throws Exception {
        DriveId id = restartWithSlowRebuild();
        rebuildContinues.completeExceptionally(new IOException("injected"));
        reopenUntil(() -> !announced(id).details().loading());
        assertThat(announced(id).details().problem()).contains("injected");

        rebuildIsSlow = false;
        now = now.plusSeconds(3);
        reopenUntil(() -> announced(id).readable());
    }

    @Test
    void warningsOfAWorkingDriveAreAnnounced() throws Exception {
        DriveId id = drives.open().getFirst().id();
        opener.close();
        // Like a file with a damaged inode, a link to itself cannot be opened.
        Files.createSymbolicLink(root.resolve("drive-1").resolve(Segment.nameOf(7)), Path.of(Segment.nameOf(7)));
        open();
        assertThat(announced(id).writable()).isTrue();
        assertThat(announced(id).details().problem()).contains(Segment.nameOf(7));
    }

    private DriveId restartWithSlowRebuild() throws IOException {
        DriveId id = drives.open().getFirst().id();
        opener.close();
        new SyntheticDrive(root.resolve("drive-1"), now).fill(HOLLOW_SHARDS);
        rebuildIsSlow = true;
        open();
        await().until(() -> rebuildContinues.getNumberOfDependents() > 0);
        return id;
    }

    private void reopenUntil(BooleanSupplier condition) {
        await().until(() -> {
            reopener.reopenFailedDrives();
            return condition.getAsBoolean();
        });
    }

    private DriveView announced(DriveId id) {
        return announcements.view(id, Objects.requireNonNull(drives.known().get(id)), List.of());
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
