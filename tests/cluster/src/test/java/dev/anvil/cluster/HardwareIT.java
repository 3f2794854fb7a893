package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.LoopDisk;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Checks the promises of docs/operations/hardware.md on block devices. */
@RunsIn(Level.DRIVES)
@Timeout(value = 3, unit = TimeUnit.HOURS)
class HardwareIT {
    private static final String BUCKET = "photos";

    /** By default, this is longer than the pause of every frequent task. */
    private static final Duration SILENCE = Duration.ofSeconds(Long.getLong("anvil.silence.seconds", 70));

    private static final Duration SPIN_UP = Duration.ofSeconds(15);

    private final List<LoopDisk> disks = new ArrayList<>();
    private final Map<String, byte[]> objects = new HashMap<>();
    private final SplittableRandom random = new SplittableRandom(Seed.value());

    @TempDir
    private Path folder;

    @SuppressWarnings("NullAway.Init") // Each test starts it with its own settings.
    private Instance up;

    private HttpServer receiver;

    @BeforeEach
    void mount() throws IOException {
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        LoopDisk.assumeLoopDevices();
        for (int number = 1; number <= 4; number++) {
            addDisk("d" + number);
        }
    }

    @AfterEach
    void unmount() {
        receiver.stop(0);
        disks.forEach(LoopDisk::resume);
        if (up != null) {
            up.close();
        }
        disks.forEach(LoopDisk::unmount);
    }

    @Test
    void anIdleStoreLetsItsDisksSleepAndWaitsForThemToSpinUp() throws IOException {
        receiver.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
        receiver.start();
        start(Map.of(
                "ANVIL_BACKUP_TO",
                Files.createDirectory(folder.resolve("backups")).toString(),
                "ANVIL_ALERT_FORMAT",
                "heartbeat",
                "ANVIL_ALERT_DELAY",
                "1s",
                "ANVIL_ALERT_URL",
                "http://127.0.0.1:" + receiver.getAddress().getPort()));
        put();
        up.anvil("snapshot", "create", BUCKET, "kept").succeeded();
        up.anvil("rm", "s3://" + BUCKET + "/1").succeeded();
        objects.remove("1");

        await().atMost(SILENCE.plusMinutes(60)).until(this::areSilent);

        String log = up.log();
        disks.forEach(LoopDisk::hang);
        CompletableFuture<Void> awake = CompletableFuture.runAsync(
                () -> disks.forEach(LoopDisk::resume),
                CompletableFuture.delayedExecutor(SPIN_UP.toSeconds(), TimeUnit.SECONDS));
        try (S3Client s3 = up.client()) {
            assertObjects();
            s3.copyObject(copy -> copy.sourceBucket(BUCKET)
                    .sourceKey("0")
                    .destinationBucket(BUCKET)
                    .destinationKey("copy"));
        } finally {
            awake.join();
        }
        put();
        assertThat(up.log().substring(log.length())).doesNotContain("quorum", "given up", "not reachable", "ERROR");
    }

    /** The counts include the requests of PostgreSQL and of the file system. */
    private boolean areSilent() {
        List<String> written = changedFiles();
        List<String> requests = requests();
        long began = System.nanoTime();
        await().forever()
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> !requests().equals(requests) || System.nanoTime() - began > SILENCE.toNanos());
        return requests().equals(requests) && changedFiles().equals(written);
    }

    private List<String> requests() {
        return disks.stream().map(LoopDisk::requests).toList();
    }

    /** Reveals the writes that still wait in the page cache. */
    private List<String> changedFiles() {
        Tool tool = new Tool(folder, Map.of());
        return disks.stream()
                .map(disk -> tool.run("find", disk.folder().toString(), "-printf", "%p %C@\\n")
                        .output())
                .toList();
    }

    @Test
    void aStoreStartsWithoutTheSsdOfItsIndexesAndBesideADiskThatHangs() {
        LoopDisk ssd = addDisk("ssd");
        Map<String, String> settings =
                Map.of("ANVIL_STORAGE_INDEXES", ssd.folder().toString());
        start(settings);
        put();
        up.close();
        assertThat(ssd.folder()).isDirectoryRecursivelyContaining("glob:**.sst");
        assertThat(disks.getFirst().folder().resolve("index")).doesNotExist();

        LoopDisk.destroy(List.of(ssd));
        disks.getFirst().hang();
        start(settings);

        assertObjects();
        assertThat(drives()).containsAnyOf("loading", "has not answered");
        disks.getFirst().resume();
        await().untilAsserted(() -> assertThat(drives()).doesNotContain("down", "loading"));
        assertThat(drives()).contains("the disk of " + ssd.folder() + " has failed");
        put();
        assertObjects();
    }

    private String drives() {
        return up.anvil("admin", "drives", "list").succeeded().output();
    }

    private LoopDisk addDisk(String name) {
        LoopDisk disk = new LoopDisk(folder.resolve(name + ".image"), folder.resolve(name));
        disks.add(disk);
        disk.mount();
        return disk;
    }

    private void start(Map<String, String> settings) {
        up = Instance.up(folder.resolve("data"), settings, "--drives", folder + "/d{1...4}", "--buckets", BUCKET);
    }

    private void put() {
        try (S3Client s3 = up.client()) {
            for (int size : List.of(1_000, 2_000_000)) {
                String key = String.valueOf(objects.size());
                byte[] content = new byte[size];
                random.nextBytes(content);
                s3.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(content));
                objects.put(key, content);
            }
        }
    }

    private void assertObjects() {
        try (S3Client s3 = up.client()) {
            objects.forEach((key, content) -> assertThat(s3.getObjectAsBytes(
                                    request -> request.bucket(BUCKET).key(key))
                            .asByteArray())
                    .isEqualTo(content));
        }
    }
}
