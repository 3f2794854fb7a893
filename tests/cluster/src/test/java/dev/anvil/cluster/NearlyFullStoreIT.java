package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.admin.v1.SpaceDescription;
import dev.anvil.client.StoreHealth;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Each test ends by filling the store until the first 507, and compares that with the room that the status has
 * promised. Requires permission to mount file systems.
 */
@Timeout(600)
@RunsIn(Level.DRIVES)
@SuppressWarnings("NullAway.Init") // Each test starts the store with its own disks.
class NearlyFullStoreIT {
    private static final int LARGE = 260 << 10;
    private static final int DISK_MIB = 40;
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Map<String, String> SETTINGS = Map.of(
            "ANVIL_STORAGE_SEGMENT_SIZE", "1MB",
            "ANVIL_STORAGE_RESERVE", "8MB",
            "ANVIL_RECLAIM_DELAY", "1s",
            "ANVIL_REBALANCE_SETTLE", "1s");

    @TempDir
    Path folder;

    private final Set<String> mounted = new HashSet<>();
    private final StoredObjects objects = new StoredObjects("full");
    private final AtomicInteger keys = new AtomicInteger();
    private final Deque<AutoCloseable> running = new ArrayDeque<>();
    private ClusterNode up;
    private S3Client s3;

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable part : running) {
            part.close();
        }
        List.copyOf(mounted).forEach(this::unmount);
    }

    @ParameterizedTest
    @ValueSource(ints = {LARGE, 48 << 10})
    void disksOfDifferentSizes(int objectBytes) {
        start(16, 16, 24, 24, 32, 32, 120);

        assertThat(up.anvil("status").output()).contains("of the free space cannot be used");
        fillAsPromised(objectBytes);
    }

    @Test
    void undoAndBackupsLastUntilAWriteNeedsTheirSpace() throws IOException {
        startNearlyFull();
        Path backups = Files.createDirectory(folder.resolve("backups"));
        up.anvil("backup", "create", "--catalogue-only", "--to", backups.toString())
                .succeeded();
        assertThat(up.anvil("admin", "drives", "replace", path(0), mount(6, DISK_MIB - 4))
                        .output())
                .contains("do not fit");
        assertThat(Path.of(path(6))).isEmptyDirectory();
        up.anvil("admin", "drives", "replace", path(0), mount(7, DISK_MIB)).succeeded();
        await("the old disk no longer counts as kept for the backup")
                .atMost(LIMIT)
                .until(() -> space().getDeletedBytes() == 0);
        fillAsPromised(LARGE);

        objects.keys().stream().limit(100).forEach(key -> objects.delete(s3, key));
        assertThat(settledSpace().getHistoryBytes()).isCloseTo(100L * LARGE, withinPercentage(0.5));
        assertThat(up.anvil("status").output()).doesNotContain("Undo reaches", "No backup is complete");

        put(8 * LARGE);
        assertThat(settledSpace().getHistoryBytes()).isGreaterThan(50L * LARGE);
        assertThat(up.anvil("status").output()).contains("Undo reaches", "No backup is complete");
    }

    @ParameterizedTest
    @ValueSource(ints = {DISK_MIB, 3 * DISK_MIB})
    void oneMoreDisk(int mebibytes) throws Exception {
        startNearlyFull();

        growUnderLoad(
                15,
                () -> up.anvil("admin", "drives", "add", mount(6, mebibytes)).succeeded());
    }

    @Test
    void eachDiskIsReplacedThroughASpareBay() throws Exception {
        startNearlyFull();

        growUnderLoad(30, () -> {
            up.anvil("admin", "drives", "replace", path(0), mount(6, DISK_MIB)).succeeded();
            for (int disk = 1; disk <= 6; disk++) {
                up.anvil("admin", "drives", "replace", path(disk), mount(disk + 6, DISK_MIB + 8))
                        .succeeded();
            }
        });
    }

    /** A disk that was released is rebuilt from the others, like one that has died. */
    @Test
    void eachDiskIsReplacedInItsBay() throws Exception {
        startNearlyFull();

        growUnderLoad(
                30,
                () -> IntStream.range(0, 6).forEach(disk -> {
                    up.anvil("admin", "drives", "replace", path(disk)).succeeded();
                    await().atMost(LIMIT).until(() -> !objectsAreComplete());
                    unmount(path(disk));
                    String _ = mount(disk, DISK_MIB + 8);
                    await().atMost(LIMIT).until(this::objectsAreComplete);
                }));
    }

    @Test
    void aFurtherMachine() throws Exception {
        startNearlyFull();

        Map<String, String> environment = new HashMap<>(up.env());
        environment.putAll(SETTINGS);
        environment.put("BOOTSTRAP_ADDRS", up.clusterAddress());
        String drives = mount(6, DISK_MIB) + "," + mount(7, DISK_MIB);
        ClusterNode second = new ClusterNode(
                folder.resolve("second"), environment, "--drives", drives, "--roles", "storage,membership");
        running.push(second);

        growUnderLoad(40, second::up);
    }

    private void start(int... disksMib) {
        String drives = IntStream.range(0, disksMib.length)
                .mapToObj(disk -> mount(disk, disksMib[disk]))
                .collect(Collectors.joining(","));
        up = new ClusterNode(folder.resolve("data"), SETTINGS, "--drives", drives, "--init-cluster").up();
        running.push(up);
        s3 = up.client();
        running.push(s3);
        objects.createBucket(s3);
    }

    private void startNearlyFull() {
        start(DISK_MIB, DISK_MIB, DISK_MIB, DISK_MIB, DISK_MIB, DISK_MIB);
        LongStream.range(0, settledSpace().getRoomBytes() * 95 / 100 / LARGE)
                .parallel()
                .forEach(_ -> put(LARGE));
    }

    /** No request may fail meanwhile. */
    private void growUnderLoad(long minRoomMib, Runnable growth) throws Exception {
        try (ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor()) {
            Future<?> load = client.scheduleWithFixedDelay(
                    () -> {
                        put(100);
                        objects.readBack(s3, "object-" + keys.get() / 2, "while the store grows");
                    },
                    0,
                    100,
                    TimeUnit.MILLISECONDS);
            growth.run();
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(space().getRoomBytes()).isGreaterThan(minRoomMib << 20));
            if (!load.cancel(false)) {
                load.get();
            }
        }
        fillAsPromised(LARGE);
    }

    private void fillAsPromised(int objectBytes) {
        SpaceDescription space = settledSpace();
        long promised = objectBytes == LARGE ? space.getRoomBytes() : space.getRoomForSmallBytes();
        int before = objects.keys().size();

        S3Exception refusal = catchThrowableOfType(
                S3Exception.class, () -> IntStream.range(0, 10_000).forEach(_ -> put(objectBytes)));

        long stored = (long) (objects.keys().size() - before) * objectBytes;
        System.out.println("Stored " + stored + " of the promised " + promised + " bytes");
        assertThat(refusal.statusCode()).isEqualTo(507);
        // Four drives with data may each have prepared a segment, which no longer counts as free.
        assertThat(stored).isCloseTo(promised, within(promised / 20 + (4 << 20)));
        objects.allReadBack(s3, "in the full store");
    }

    /** Waits until moves, deletions and compactions have ended, and the drives have reported that. */
    private SpaceDescription settledSpace() {
        AtomicLong room = new AtomicLong(-1);
        return await().atMost(LIMIT)
                .during(Duration.ofSeconds(7))
                .pollInterval(Duration.ofMillis(500))
                .until(this::space, space -> room.getAndSet(space.getRoomBytes()) == space.getRoomBytes());
    }

    private SpaceDescription space() {
        return StoreHealth.space(up.administration()).orElseThrow();
    }

    /** These disks are too small for standbys of the catalogue, so the store as a whole is never complete. */
    private boolean objectsAreComplete() {
        RedundancyReport report = StoreHealth.redundancy(up.administration());
        return !report.isCounting()
                && report.objects().degraded() == 0
                && report.objects().disks() == 2;
    }

    private void put(int bytes) {
        objects.put(s3, "object-" + keys.incrementAndGet(), bytes);
    }

    private String path(int disk) {
        return folder.resolve("d" + disk).toString();
    }

    private String mount(int disk, int mebibytes) {
        Tool.Outcome outcome = new Tool(folder, Map.of())
                .run("mount", "-t", "tmpfs", "-o", "X-mount.mkdir,size=" + mebibytes + "m", "anvil-test", path(disk));
        assumeTrue(outcome.status() == 0, "cannot mount");
        mounted.add(path(disk));
        return path(disk);
    }

    private void unmount(String path) {
        new Tool(folder, Map.of()).run("umount", "--lazy", path).succeeded();
        mounted.remove(path);
    }
}
