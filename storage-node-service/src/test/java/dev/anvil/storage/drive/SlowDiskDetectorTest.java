package dev.anvil.storage.drive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.Disk;
import dev.anvil.model.NodeId;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.engine.Drive;
import dev.anvil.storage.engine.DriveSettings;
import dev.anvil.storage.engine.Superblock;
import dev.anvil.storage.engine.SuperblockStore;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory;
import dev.anvil.storage.engine.disk.SharedFileSystemSpace;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;

/** Real drives, whose probes take simulated time. */
class SlowDiskDetectorTest {
    private final ThreadLocal<Long> nanos = ThreadLocal.withInitial(() -> 0L);
    private final Map<String, Long> millisPerProbe = new ConcurrentHashMap<>();
    private final List<LocalDrives> nodes = new ArrayList<>();
    private final List<SlowDiskDetector> detectors = new ArrayList<>();
    private final List<LocalDrive.Open> drives = new ArrayList<>();
    private final List<Thread> probes = new ArrayList<>();
    private final StorageSettings settings = new Binder(List.of()).bindOrCreate("anvil.storage", StorageSettings.class);

    @TempDir
    Path root;

    @AfterEach
    void close() throws IOException {
        for (LocalDrive.Open open : drives) {
            open.drive().close();
        }
    }

    @ParameterizedTest
    @CsvSource({"a b c, 1", "a b, 1", "a/b/c, 1", "a a b, 2"})
    void slowDiskIsAnnouncedUntilItRecovers(String disksOfNodes, int slowDrives) throws Exception {
        start(disksOfNodes);
        millisPerProbe.put("a", 320L);
        probeRepeatedly(Urgency.CLIENT);
        assertThat(announcedAsSlow()).isEqualTo(drives.subList(0, slowDrives));

        millisPerProbe.clear();
        probeRepeatedly(Urgency.BACKGROUND);
        assertThat(announcedAsSlow()).isEmpty();
    }

    @Test
    void disksOfASlowMachineAreComparedWithEachOther() throws Exception {
        start("a b/c d e");
        millisPerProbe.putAll(Map.of("a", 320L, "b", 300L));
        probeRepeatedly(Urgency.CLIENT);
        assertThat(announcedAsSlow()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"a b, BACKGROUND", "a a, CLIENT"})
    void diskWithoutClientsOrWithoutPeersIsNotTouched(String disks, Urgency work) throws Exception {
        start(disks);
        probeRepeatedly(work);
        assertThat(probes).isEmpty();
    }

    @Test
    void emptyDiskInThePlaceOfADriveStaysEmpty() throws Exception {
        start("a b");
        Path folder = drives.getFirst().folder();
        Files.move(folder, root.resolve("removed"));
        Files.createDirectory(folder);
        probeRepeatedly(Urgency.CLIENT);
        assertThat(folder.resolve("latency-probe")).doesNotExist();
        Files.move(folder, root.resolve("empty"));
        Files.move(root.resolve("removed"), folder);
    }

    private void probeRepeatedly(Urgency work) throws InterruptedException {
        for (int round = 0; round < DiskSpeed.PROBES; round++) {
            drives.forEach(open -> open.drive().budget().use(work).close());
            detectors.forEach(SlowDiskDetector::probeDisks);
            for (Thread probe : probes) {
                probe.join();
            }
        }
    }

    private List<LocalDrive.Open> announcedAsSlow() {
        return drives.stream().filter(open -> view().isSlow(open.id())).toList();
    }

    private ClusterView view() {
        return ClusterView.of(1, false, nodes.stream().map(this::announcementOf).toList());
    }

    private NodeView announcementOf(LocalDrives node) {
        StorageNodeAnnouncementSource source = new StorageNodeAnnouncementSource(settings, "", node, () -> true);
        List<DriveView> views = node.open().stream()
                .map(open -> source.view(open.id(), open, List.of()))
                .toList();
        return new NodeView(
                node.node(), NodeRole.STORAGE, new HostPort("node", 1), "", NodeState.UP, Instant.EPOCH, views, false);
    }

    private void start(String disksOfNodes) throws IOException {
        for (String disks : disksOfNodes.split("/", -1)) {
            LocalDrives node = new LocalDrives(NodeId.create(), List.of());
            for (String disk : disks.split(" ", -1)) {
                drives.add(open(node.node(), disk));
                node.put(drives.getLast());
            }
            nodes.add(node);
            detectors.add(new SlowDiskDetector(node, this::view, nanos::get, probe -> {
                probes.add(new Thread(probe));
                return probes.getLast();
            }));
        }
    }

    private LocalDrive.Open open(NodeId node, String disk) throws IOException {
        Path folder = Files.createDirectory(root.resolve("drive-" + drives.size()));
        DriveDirectory real = new FileSystemDriveDirectory(
                folder, FileSystemDriveDirectory.DirectIo.NONE, 1, new SharedFileSystemSpace(Instant.now()));
        DriveDirectory timed = (DriveDirectory) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DriveDirectory.class}, (_, method, arguments) -> {
                    if (method.getName().equals("open")) {
                        nanos.set(nanos.get() + millisPerProbe.getOrDefault(disk, 16L) * 1_000_000);
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
        Superblock superblock = Superblock.create(node);
        new SuperblockStore(real).write(superblock);
        Drive drive = Drive.open(
                timed,
                superblock,
                DriveSettings.DEFAULTS,
                Duration.ZERO,
                _ -> {},
                InstantSource.system(),
                Seed.random());
        return new LocalDrive.Open(folder, drive, Optional.of(new Disk(disk, true)), disk, Optional.empty());
    }
}
