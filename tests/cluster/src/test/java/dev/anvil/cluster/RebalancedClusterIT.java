package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.admin.v1.ListTasksRequest;
import dev.anvil.admin.v1.RebalancingState;
import dev.anvil.admin.v1.RebalancingStatus;
import dev.anvil.admin.v1.TaskState;
import dev.anvil.admin.v1.TaskType;
import dev.anvil.client.Listings;
import dev.anvil.status.NodeInfo;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/** Follows "Existing objects" in docs/operations/scaling.md. */
@Timeout(900)
@RunsIn(Level.REBALANCING)
class RebalancedClusterIT {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final int DRIVE_MEGABYTES = 200;
    private static final int OBJECT_BYTES = 260 << 10;
    private static final Duration WINDOW = Duration.ofSeconds(4);
    private static final int WINDOWS = 5;

    /** Replaced shards are deleted at once, so that a reader or a blob that still needed them would fail. */
    private static final Map<String, String> SETTINGS = Map.of(
            "ANVIL_REBALANCE_SETTLE", "1s",
            "ANVIL_REBALANCE_CONCURRENCY", "1",
            "ANVIL_RECLAIM_DELAY", "1s",
            "ANVIL_STORAGE_SEGMENT_SIZE", "4MB",
            "ANVIL_STORAGE_RESERVE", "8MB");

    @TempDir
    Path folder;

    private final List<Path> mounted = new ArrayList<>();
    private final StoredObjects objects = new StoredObjects("old");

    @AfterEach
    void unmount() {
        mounted.forEach(disk -> new Tool(folder, Map.of()).run("umount", disk.toString()));
    }

    /** Requires permission to mount file systems. {@code -Danvil.benchmark=true} also checks the throughput. */
    @Test
    void seventhDriveIsFilledWhileClientsWork() throws Exception {
        Path data = folder.resolve("data");
        for (int drive = 1; drive <= 6; drive++) {
            mount(data, drive);
        }
        try (ClusterNode node = new ClusterNode(data, SETTINGS, "--drives", "6").up();
                S3Client s3 = node.client()) {
            objects.createBucket(s3);
            IntStream.range(0, (int) (0.6 * 4 * DRIVE_MEGABYTES * (1 << 20) / OBJECT_BYTES))
                    .parallel()
                    .forEach(i -> objects.put(s3, "object-" + i, OBJECT_BYTES));
            awaitIdle(node);
            assertThat(node.anvil("admin", "rebalance", "pause").succeeded().output())
                    .contains("paused");
        }
        mount(data, 7);

        try (ClusterNode node = new ClusterNode(data, SETTINGS, "--drives", "7").up();
                S3Client s3 = node.client();
                Meters meters = new Meters(node)) {
            assertThat(node.rebalancing().getState()).isEqualTo(RebalancingState.REBALANCING_STATE_PAUSED);
            assertThat(fills(meters).getMin()).isZero();
            compareThroughput(node, s3);

            node.anvil("admin", "rebalance", "resume").succeeded();
            awaitIdle(node);
            Waiting.until(
                    "replaced shards are deleted",
                    LIMIT,
                    () -> fills(meters).getMax() - fills(meters).getMin() < 0.05);

            System.out.println("Shares of the drives in use: " + fills(meters) + "; " + node.rebalancing());
            assertThat(fills(meters).getCount()).isEqualTo(7);
            assertThat(fills(meters).getMin()).isGreaterThan(0.45);
            assertThat(node.rebalancing().getFailedBlobs()).isZero();
            assertThat(meters.sum("anvil_rebalance_written_bytes_total", "kind=\"move\""))
                    .isPositive();
            objects.allReadBack(s3, "after rebalancing");
        }
    }

    /** Alternates between paused and running, so that other load on the machine affects both alike. */
    private void compareThroughput(ClusterNode node, S3Client s3) throws Exception {
        LongAdder requests = new LongAdder();
        AtomicBoolean running = new AtomicBoolean(true);
        DoubleSummaryStatistics paused = new DoubleSummaryStatistics();
        DoubleSummaryStatistics moving = new DoubleSummaryStatistics();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> clients = IntStream.range(0, 4)
                    .<Future<?>>mapToObj(client -> threads.submit(() -> work(s3, client, running, requests)))
                    .toList();
            try {
                Waiting.until("the gateway has reported the clients", LIMIT, () -> hasReportedClients(node));
                for (int window = 0; window < WINDOWS; window++) {
                    paused.accept(perSecond(requests));
                    long before = node.rebalancing().getMovedBytes();
                    node.pauseRebalancing(false);
                    Waiting.until(
                            "shards are moved",
                            LIMIT,
                            () -> node.rebalancing().getMovedBytes() > before
                                    || (before > 0
                                            && node.rebalancing().getState()
                                                    == RebalancingState.REBALANCING_STATE_IDLE));
                    if (window == 0) {
                        assertThat(node.anvil("status").succeeded().output())
                                .containsPattern("rebalancing +moving: .* of about .*, done in about");
                    }
                    double perSecond = perSecond(requests);
                    boolean hasEnded = node.rebalancing().getState() != RebalancingState.REBALANCING_STATE_MOVING;
                    if (!hasEnded || window == 0) {
                        moving.accept(perSecond);
                    }
                    if (hasEnded) {
                        // A fast machine needs fewer windows.
                        break;
                    }
                    node.pauseRebalancing(true);
                    Waiting.until(
                            "the task has stopped",
                            LIMIT,
                            () -> Listings.tasks(
                                            node.administration(),
                                            ListTasksRequest.newBuilder()
                                                    .setState(TaskState.TASK_STATE_RUNNING)
                                                    .setType(TaskType.TASK_TYPE_REBALANCE)
                                                    .setLimit(1)
                                                    .build())
                                    .isEmpty());
                }
            } finally {
                running.set(false);
            }
            for (Future<?> client : clients) {
                client.get();
            }
        }
        double without = paused.getAverage();
        double with = moving.getAverage();
        System.out.printf(
                "Requests per second: %.0f without rebalancing, %.0f with it (%+.1f %%); moved so far: %d bytes%n",
                without, with, 100 * (with / without - 1), node.rebalancing().getMovedBytes());
        if (Boolean.getBoolean("anvil.benchmark")) {
            assertThat(with).isGreaterThan(0.9 * without);
        }
    }

    private static boolean hasReportedClients(ClusterNode node) {
        return Listings.traffic(node.administration(), Instant.now().minusSeconds(20)).stream()
                .anyMatch(sample -> sample.requests().reads() > 100);
    }

    /** Reads objects that may be moving, and overwrites a small one after every fourth. */
    private void work(S3Client s3, int client, AtomicBoolean running, LongAdder requests) {
        List<String> keys =
                objects.keys().stream().filter(key -> key.startsWith("object-")).toList();
        Random random = new Random(client);
        for (int request = 0; running.get(); request++) {
            if (request % 5 == 0) {
                objects.put(s3, "client-" + client, 4_096);
            } else {
                objects.readBack(s3, keys.get(random.nextInt(keys.size())), "during rebalancing");
            }
            requests.increment();
        }
    }

    private static double perSecond(LongAdder requests) throws InterruptedException {
        long before = requests.sum();
        long start = System.nanoTime();
        Thread.sleep(WINDOW);
        return (requests.sum() - before) * 1e9 / (System.nanoTime() - start);
    }

    @Test
    void objectsGetAWiderSchemeOnNewNodesAndSurviveTheLossOfOne() throws IOException {
        byte[] large = RandomBytes.of(1, 64 << 20);
        try (ClusterNode first =
                        new ClusterNode(folder.resolve("node-1"), SETTINGS, "--drives", "4", "--init-cluster").up();
                S3Client s3 = first.client();
                Meters meters = new Meters(first);
                ClusterNode second = storageNode("node-2", first);
                ClusterNode third = storageNode("node-3", first)) {
            awaitIdle(first);
            first.pauseRebalancing(true);
            objects.createBucket(s3);
            IntStream.range(0, 20).forEach(i -> objects.put(s3, "object-" + i, 100 + i * i * 5_000));
            objects.putInParts(s3, "parts");
            s3.putObject(
                    b -> b.bucket("old").key("encrypted").serverSideEncryption(ServerSideEncryption.AES256),
                    RequestBody.fromBytes(large));
            second.launch();
            third.up();
            second.awaitReady();
            Waiting.until(
                    "eight drives",
                    LIMIT,
                    () -> NodeInfo.all(first.view()).stream()
                                    .mapToInt(node -> node.drives().size())
                                    .sum()
                            == 8);

            try (InputStream slowRead = s3.getObject(b -> b.bucket("old").key("encrypted"))) {
                byte[] start = slowRead.readNBytes(1 << 20);
                first.pauseRebalancing(false);
                // With 2+2 the node had twice the size of the objects. Two shards of 4+2 are half of it.
                Waiting.until(
                        "the old shards are deleted",
                        LIMIT,
                        () -> meters.sum("anvil_storage_drive_live_bytes", "") < large.length);

                assertThat(start).isEqualTo(Arrays.copyOf(large, start.length));
                assertThat(slowRead.readAllBytes()).isEqualTo(Arrays.copyOfRange(large, start.length, large.length));
            }
            assertThat(first.data().resolve("anvil.log"))
                    .content()
                    .contains("Shards of a blob were moved during a read");
            awaitIdle(first);
            assertThat(first.rebalancing().getFailedBlobs()).isZero();
            // A node has two shards of 14 blobs with 4+2, one or two of 4 with 2+2, and a copy of 5 small ones.
            long total = 0;
            for (NodeInfo node : NodeInfo.all(first.view())) {
                long shards = first.shardsOn(node.nodeId());
                assertThat(shards).isBetween(2L * 14 + 4 + 5, 2L * 14 + 2 * 4 + 5);
                total += shards;
            }
            assertThat(total).isEqualTo(6 * 14 + 4 * 4 + 3 * 5);

            second.kill();
            objects.allReadBack(s3, "without a node");
            assertThat(s3.getObjectAsBytes(b -> b.bucket("old").key("encrypted"))
                            .asByteArrayUnsafe())
                    .isEqualTo(large);
        }
    }

    private ClusterNode storageNode(String name, ClusterNode first) {
        Map<String, String> environment = new HashMap<>(first.env());
        environment.putAll(SETTINGS);
        environment.put("BOOTSTRAP_ADDRS", first.clusterAddress());
        return new ClusterNode(folder.resolve(name), environment, "--drives", "2", "--roles", "storage,membership");
    }

    private static void awaitIdle(ClusterNode node) {
        Waiting.until("a pass has ended", LIMIT, () -> {
            RebalancingStatus rebalancing = node.rebalancing();
            return rebalancing.getState() == RebalancingState.REBALANCING_STATE_IDLE
                    && rebalancing.getStartedMillis() > 0;
        });
    }

    /** Returns the bytes of shards on each drive, as shares of its size. */
    private static DoubleSummaryStatistics fills(Meters meters) {
        return meters.series("anvil_storage_drive_live_bytes")
                .mapToDouble(
                        line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)) / (DRIVE_MEGABYTES << 20))
                .summaryStatistics();
    }

    private void mount(Path data, int drive) throws IOException {
        Path disk = Files.createDirectories(data.resolve("drives/drive-" + drive));
        Tool.Outcome outcome = new Tool(folder, Map.of())
                .run("mount", "-t", "tmpfs", "-o", "size=" + DRIVE_MEGABYTES + "m", "anvil-test", disk.toString());
        assumeTrue(outcome.status() == 0, "cannot mount");
        mounted.add(disk);
    }
}
