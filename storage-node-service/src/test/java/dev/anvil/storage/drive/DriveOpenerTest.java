package dev.anvil.storage.drive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.anvil.model.Disk;
import dev.anvil.model.DriveId;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory;
import dev.anvil.storage.engine.disk.RunBuffers;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.springframework.util.unit.DataSize;

class DriveOpenerTest {
    @TempDir
    private Path root;

    private static List<DriveId> unavailable(LocalDrives drives) {
        return drives.known().keySet().stream()
                .filter(id -> drives.find(id).isEmpty())
                .toList();
    }

    private static MemoryAccount buffers() {
        return new MemoryBudget(1 << 30, 1 << 30).open("drive-buffers", MemoryArea.DIRECT, 20 << 20);
    }

    /** Opening a named pipe blocks like a disk that does not answer. */
    @Test
    @RunsIn(Level.DRIVES)
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aDiskThatHangsDoesNotStopTheStart() throws IOException {
        try (DriveOpener opener = opener("hanging", "working")) {
            assertThat(opener.openAll().open()).hasSize(2);
        }
        Path lock = root.resolve("hanging/lock");
        Files.delete(lock);
        new Tool(root, Map.of()).run("mkfifo", lock.toString()).succeeded();

        try (DriveOpener opener = opener("hanging", "working")) {
            LocalDrives drives = opener.openAll();
            assertThat(drives.open()).hasSize(1);
            assertThat(unavailable(drives)).hasSize(1);
            assertThat(drives.all().toString()).contains("has not answered");
        }
        Files.newInputStream(lock).close();
    }

    @Test
    void runsAreForDisksThatMayRotate() {
        assertThat(DriveOpener.mayRotate(new Disk("sdb", true), 6)).isTrue();
        assertThat(DriveOpener.mayRotate(new Disk("pool tank", false), 1)).isTrue();
        assertThat(DriveOpener.mayRotate(new Disk("nvme0n1", false), 1)).isFalse();
        assertThat(DriveOpener.mayRotate(new Disk("vda", true), 6)).isFalse();
    }

    @Test
    void onlyAsManyDrivesWriteDirectlyAsTheAccountHasBuffersFor() throws Exception {
        MemoryAccount buffers = buffers();
        try (DriveOpener opener = new DriveOpener(
                settings("a", "b", "c", "d"),
                MissingMountDetector.OF_THIS_MACHINE,
                buffers,
                RunBuffers.NONE,
                Instant::now)) {
            assertThat(opener.openAll().open()).hasSize(4);
            assertThat(buffers.usedBytes())
                    .isEqualTo(4 * FileSystemDriveDirectory.DIRECT_READ_BYTES
                            + 2 * FileSystemDriveDirectory.DIRECT_WRITE_BYTES);
        }
    }

    /** A listing shows in the memory that its thread allocates for the names. */
    @Test
    void startLeavesTheListingOfEachFolderToAnotherThread() throws IOException {
        long withoutFiles = Math.min(bytesAllocatedByAStart(), bytesAllocatedByAStart());
        for (int i = 0; i < 2_000; i++) {
            Files.createFile(root.resolve("disk-1").resolve("x".repeat(240) + i));
        }

        assertThat(bytesAllocatedByAStart() - withoutFiles).isLessThan(1 << 20);
    }

    private long bytesAllocatedByAStart() {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long before = threads.getCurrentThreadAllocatedBytes();
        try (DriveOpener opener = opener("disk-1")) {
            assertThat(opener.openAll().open()).hasSize(1);
        }
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void newNodeCreatesItsFolders() {
        try (DriveOpener opener = opener("disk-1", "disk-2")) {
            assertThat(opener.openAll().open()).hasSize(2);
        }
    }

    @Test
    void unmountedDiskIsNotInitialized() throws IOException {
        try (DriveOpener opener = opener("disk-1", "disk-2")) {
            opener.openAll();
        }
        Files.move(root.resolve("disk-2"), root.resolve("unmounted"));
        try (DriveOpener opener = opener("disk-1", "disk-2")) {
            LocalDrives drives = opener.openAll();
            assertThat(drives.open()).hasSize(1);
            assertThat(drives.all())
                    .filteredOn(LocalDrive.Refused.class::isInstance)
                    .singleElement()
                    .extracting(drive -> ((LocalDrive.Refused) drive).problem())
                    .asString()
                    .contains("disk-2 does not exist", "mount its disk", "create the folder");
            assertThat(root.resolve("disk-2")).doesNotExist();
        }

        Files.createDirectory(root.resolve("disk-2"));
        try (DriveOpener opener = opener("disk-1", "disk-2")) {
            assertThat(opener.openAll().open())
                    .as("an empty folder becomes a new drive")
                    .hasSize(2);
        }
    }

    /** {@code anvil up} creates the folders of all drives, so a mount point exists even if its disk is missing. */
    @Test
    @Timeout(60)
    void emptyMountPointIsNotInitialized(@TempDir(factory = OtherFileSystem.class) Path disk) throws IOException {
        // A link to another file system stands for a mounted disk, because only root can mount one.
        Path mountPoint = root.resolve("disk-2");
        Files.createSymbolicLink(mountPoint, disk);
        DriveId mounted;
        try (DriveOpener opener = opener("disk-1", "disk-2")) {
            LocalDrives drives = opener.openAll();
            // The folder that exists already is opened first.
            LocalDrive.Open drive = drives.open().getFirst();
            mounted = drive.id();
            Files.delete(mountPoint);
            Files.createDirectory(mountPoint);
            while (drive.drive().status().failure().isEmpty()) {
                Thread.onSpinWait();
            }
            opener.saveKnownDrives(drives);
        }
        // Starts twice, because the mount point must also be remembered after a start without its disk.
        for (int start = 0; start < 2; start++) {
            try (DriveOpener opener = opener("disk-1", "disk-2")) {
                LocalDrives drives = opener.openAll();
                assertThat(unavailable(drives)).containsExactly(mounted);
                assertThat(drives.all())
                        .filteredOn(LocalDrive.Refused.class::isInstance)
                        .singleElement()
                        .extracting(drive -> ((LocalDrive.Refused) drive).problem())
                        .asString()
                        .contains("no disk is mounted at " + mountPoint);
            }
        }
        assertThat(mountPoint).isDirectoryNotContaining("glob:**superblock-*");

        Files.move(mountPoint, root.resolve("unmounted"));
        Files.createSymbolicLink(mountPoint, disk);
        try (DriveOpener opener = opener("disk-1", "disk-2")) {
            assertThat(opener.openAll().find(mounted)).isPresent();
        }
    }

    /** Start scripts and container runtimes create missing folders. */
    @Test
    void emptyFolderBelowAMountPointIsNotInitialized(@TempDir(factory = OtherFileSystem.class) Path disk)
            throws IOException {
        Path mountPoint = Files.createSymbolicLink(root.resolve("mnt"), disk);
        try (DriveOpener opener = opener("disk-1", "mnt/anvil")) {
            assertThat(opener.openAll().open()).hasSize(2);
        }
        Files.delete(mountPoint);
        Files.createDirectories(mountPoint.resolve("anvil"));

        try (DriveOpener opener = opener("disk-1", "mnt/anvil")) {
            assertThat(unavailable(opener.openAll())).hasSize(1);
        }

        assertThat(mountPoint.resolve("anvil")).isDirectoryNotContaining("glob:**superblock-*");
    }

    @Test
    void noDriveIsCreatedIfAllDisksOfTheFstabAreMissing() throws IOException {
        Path first = Files.createDirectory(root.toRealPath().resolve("disk 1"));
        Path second = Files.createDirectory(root.toRealPath().resolve("disk-2"));
        String entries = "/dev/sdb " + first.toString().replace(" ", "\\040") + " xfs nofail 0 0\n" + "/dev/sdc\t"
                + second + "/ xfs nofail 0 0\n";
        MissingMountDetector mounts = new MissingMountDetector(
                Files.writeString(root.resolve("fstab"), "# disks\n/dev/sda2 none swap sw 0 0\n" + entries),
                Files.writeString(root.resolve("mounts"), "/dev/sda1 / ext4 rw 0 0\n"));
        StorageSettings settings = settings("disk 1", "disk-2/anvil");

        try (DriveOpener opener =
                new DriveOpener(settings, mounts, buffers(), RunBuffers.NONE, InstantSource.system())) {
            assertThatThrownBy(opener::openAll)
                    .hasMessageContainingAll("no disk is mounted at " + first, "no disk is mounted at " + second);
        }
        assertThat(first).isDirectoryNotContaining("glob:**superblock-*");
        assertThat(second).isEmptyDirectory();

        Files.writeString(mounts.mounted(), entries);
        try (DriveOpener opener =
                new DriveOpener(settings, mounts, buffers(), RunBuffers.NONE, InstantSource.system())) {
            assertThat(opener.openAll().open()).hasSize(2);
        }
    }

    @Test
    void onlyFoldersOfOneFileSystemHaveTheSameDisk(@TempDir(factory = OtherFileSystem.class) Path disk)
            throws IOException {
        Files.createSymbolicLink(root.resolve("disk-3"), disk);
        try (DriveOpener opener = opener("disk-1", "disk-2", "disk-3")) {
            assertThat(opener.openAll().open().stream()
                            .collect(Collectors.groupingBy(LocalDrive.Open::disk))
                            .values())
                    .extracting(List::size)
                    .containsExactlyInAnyOrder(2, 1);
        }
    }

    static final class OtherFileSystem implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext elementContext, ExtensionContext extensionContext)
                throws IOException {
            return Files.createTempDirectory(Path.of("/dev/shm"), "anvil");
        }
    }

    @Test
    void unopenedDriveIsStillKnown() throws IOException {
        DriveId lost;
        DriveId broken;
        try (DriveOpener opener = opener("disk-1", "disk-2", "disk-3")) {
            LocalDrives drives = opener.openAll();
            assertThat(unavailable(drives)).isEmpty();
            lost = drives.open().get(1).id();
            broken = drives.open().get(2).id();
        }
        Files.move(root.resolve("disk-2"), root.resolve("unmounted"));
        // The drive needs a file, because an empty one would be initialised as a new drive.
        Files.createFile(root.resolve("disk-3/segment-00000001.log"));
        overwriteSuperblocks(root.resolve("disk-3"));
        // Starts twice, because the ids must also be remembered after a start that could not read them.
        for (int start = 0; start < 2; start++) {
            try (DriveOpener opener = opener("disk-1", "disk-2", "disk-3")) {
                assertThat(unavailable(opener.openAll())).containsExactlyInAnyOrder(lost, broken);
            }
        }
        try (DriveOpener opener = opener("disk-1", "disk-3")) {
            assertThat(unavailable(opener.openAll()))
                    .as("drives of removed folders are not reported")
                    .containsExactly(broken);
        }
        Files.move(root.resolve("unmounted"), root.resolve("disk-4"));
        try (DriveOpener opener = opener("disk-1", "disk-2", "disk-4")) {
            LocalDrives drives = opener.openAll();
            assertThat(drives.find(lost))
                    .as("the disk is mounted at another path")
                    .isPresent();
            assertThat(unavailable(drives)).isEmpty();
        }
    }

    @Test
    void refusesADriveOfAnotherNode() throws IOException {
        DriveId ours;
        try (DriveOpener opener = opener("disk-1", "disk-2")) {
            ours = opener.openAll().open().get(1).id();
        }
        try (DriveOpener opener = opener("other-1")) {
            opener.openAll();
        }
        Files.move(root.resolve("disk-2"), root.resolve("moved"));
        Files.move(root.resolve("other-1"), root.resolve("disk-2"));
        try (DriveOpener opener = opener("disk-1", "disk-2")) {
            assertThat(unavailable(opener.openAll())).containsExactly(ours);
        }
    }

    private static void overwriteSuperblocks(Path folder) throws IOException {
        try (DirectoryStream<Path> superblocks = Files.newDirectoryStream(folder, "superblock-*")) {
            for (Path superblock : superblocks) {
                Files.writeString(superblock, "?");
            }
        }
    }

    @Test
    void foldersOnOneDiskShareItsSpace() throws IOException {
        try (DriveOpener opener = opener("disk-1", "disk-2", "disk-3")) {
            assertThat(opener.openAll().open())
                    .extracting(open -> open.drive().status().totalBytes())
                    .containsOnly(Files.getFileStore(root).getTotalSpace() / 3);
        }
    }

    /** Other processes use the same file system, so the total is compared with a tolerance. */
    @Test
    void foldersOfOneDiskCountItsFreeSpaceOnce() throws IOException {
        try (DriveOpener opener = opener("disk-1", "disk-2", "disk-3")) {
            long sum = opener.openAll().open().stream()
                    .mapToLong(open -> open.drive().status().usableBytes())
                    .sum();
            long free = Files.getFileStore(root).getUsableSpace();
            assertThat(sum).isBetween(free / 2, free + free / 4);
        }
    }

    @Test
    void onlyTheOwnerReadsADrive() throws IOException {
        try (DriveOpener opener = opener("disk-1")) {
            opener.openAll();
            Path drive = root.resolve("disk-1");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(drive)))
                    .isEqualTo("rwx------");
            try (Stream<Path> files = Files.list(drive)) {
                assertThat(files.filter(file -> file.getFileName().toString().startsWith("superblock-")))
                        .isNotEmpty()
                        .allSatisfy(
                                file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                                        .isEqualTo("rw-------"));
            }
        }
    }

    @Test
    void unexpectedErrorOfOneDriveDoesNotStopTheNode() {
        AtomicInteger calls = new AtomicInteger();
        InstantSource clock = () -> {
            // The first call is for the id of the node.
            if (calls.incrementAndGet() == 2) {
                throw new IllegalStateException("injected");
            }
            return Instant.now();
        };
        try (DriveOpener opener = new DriveOpener(
                settings("disk-1", "disk-2"),
                MissingMountDetector.OF_THIS_MACHINE,
                buffers(),
                RunBuffers.NONE,
                clock)) {
            LocalDrives drives = opener.openAll();
            assertThat(drives.open()).hasSize(1);
            assertThat(drives.all())
                    .filteredOn(LocalDrive.Refused.class::isInstance)
                    .singleElement()
                    .extracting(drive -> ((LocalDrive.Refused) drive).problem())
                    .asString()
                    .contains("injected");
        }
    }

    private DriveOpener opener(String... folders) {
        return new DriveOpener(
                settings(folders), MissingMountDetector.OF_THIS_MACHINE, buffers(), RunBuffers.NONE, Instant::now);
    }

    private StorageSettings settings(String... folders) {
        StringBuilder listed = new StringBuilder();
        for (String folder : folders) {
            listed.append(root.resolve(folder)).append(',');
        }
        return new StorageSettings(
                listed.toString(),
                "",
                6,
                false,
                DataSize.ofMegabytes(1),
                DataSize.ofMegabytes(1),
                true,
                Duration.ofHours(1),
                Duration.ofMillis(20),
                Duration.ZERO,
                "",
                "",
                "",
                "");
    }
}
