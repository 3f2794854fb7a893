package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.status.NodeInfo;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Starts six nodes with one drive each at the same time on empty databases. Needs an idle machine for six JVMs;
 * {@code -Danvil.patience} multiplies the time limits.
 */
@RunsIn(Level.NODES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SixNodesIT {
    private static final int NODES = 6;
    private static final Duration ALL_UP = Duration.ofSeconds(5);
    private static final Duration DOWN = Duration.ofSeconds(15);
    private static final int SUSPENDED_SECONDS = 30;

    @TempDir
    static Path folder;

    private static EmbeddedPostgres postgres;
    private static List<ClusterNode> nodes = new ArrayList<>();
    private static Map<String, byte[]> objects = new LinkedHashMap<>();
    private static Map<String, Set<String>> drivesByNode = new HashMap<>();

    @BeforeAll
    static void startAllNodes() throws IOException, SQLException {
        postgres = ClusterDatabases.start();
        Map<String, String> environment =
                ClusterDatabases.settings("127.0.0.1", postgres.getPort(), "six-1", "six nodes share this secret");
        for (int i = 1; i <= NODES; i++) {
            nodes.add(new ClusterNode(folder.resolve("node-" + i), environment, "--drives", "1"));
        }
        String all = nodes.stream().map(ClusterNode::clusterAddress).collect(Collectors.joining(","));
        nodes.forEach(node -> node.set("BOOTSTRAP_ADDRS", all));
        nodes.forEach(ClusterNode::launch);
        nodes.forEach(ClusterNode::awaitReady);
    }

    @AfterAll
    static void stop() throws IOException {
        nodes.parallelStream().forEach(ClusterNode::close);
        postgres.close();
        nodes = new ArrayList<>();
        objects = new LinkedHashMap<>();
        drivesByNode = new HashMap<>();
    }

    @Test
    @Order(1)
    void allNodesSeeEachOther() {
        awaitEverywhere("all nodes list six nodes", ALL_UP, nodes, Map.of("up", 6L));
        assertThat(nodes.stream().map(ClusterNode::keys).distinct()).hasSize(1);
        drivesByNode = drives(nodes.getFirst());
        try (S3Client s3 = nodes.getFirst().client()) {
            s3.createBucket(b -> b.bucket("six"));
            for (int i = 0; i < 6; i++) {
                put(s3, "small-" + i, RandomBytes.of(i, 10_000));
                put(s3, "large-" + i, RandomBytes.of(100 + i, (1 << 20) + i));
            }
        }
        readEverything(nodes.getLast());
    }

    @Test
    @Order(2)
    void killedNodesReturn() {
        List<ClusterNode> killed = nodes.subList(4, 6);
        List<ClusterNode> running = nodes.subList(0, 4);
        killed.forEach(ClusterNode::kill);
        readEverything(running.get(1));
        Waiting.until(
                "writes succeed", Duration.ofSeconds(5), () -> canPut(running.get(2), "after-" + System.nanoTime()));
        awaitEverywhere("all nodes list two nodes as down", DOWN, running, Map.of("up", 4L, "down", 2L));
        for (int i = 0; i < 4; i++) {
            assertThat(canPut(running.get(i), "while-two-are-down-" + i)).isTrue();
        }
        readEverything(running.get(3));

        killed.forEach(ClusterNode::launch);
        killed.forEach(ClusterNode::awaitReady);
        awaitEverywhere("both nodes are up again", ALL_UP, nodes, Map.of("up", 6L));
        assertThat(drives(nodes.getFirst()))
                .as("the nodes kept their ids and drives")
                .isEqualTo(drivesByNode);
        readEverything(killed.getFirst());
    }

    @Test
    @Order(3)
    void suspendedNodeIsSuspectAndRecovers() {
        ClusterNode suspended = nodes.get(3);
        List<ClusterNode> others =
                nodes.stream().filter(node -> node != suspended).toList();
        String suspendedId = nodeIdOf(suspended);
        long before = nodes.getFirst().shardsOn(suspendedId);
        assertThat(before).isPositive();
        suspended.signal("STOP");
        try {
            Waiting.until(
                    "the suspended node is suspect or down",
                    Duration.ofSeconds(5),
                    () -> nodes.getFirst().counts().equals(Map.of("up", 5L, "suspect", 1L))
                            || nodes.getFirst().counts().equals(Map.of("up", 5L, "down", 1L)));
            for (int i = 0; i < 4; i++) {
                assertThat(canPut(nodes.getFirst(), "while-one-is-suspended-" + i))
                        .isTrue();
            }
            assertThat(nodes.getFirst().shardsOn(suspendedId))
                    .as("shards on the suspect node")
                    .isEqualTo(before);
            long end = System.nanoTime() + Duration.ofSeconds(SUSPENDED_SECONDS).toNanos();
            do {
                readEverything(nodes.get(1));
            } while (System.nanoTime() < end);
        } finally {
            suspended.signal("CONT");
        }
        awaitEverywhere("the suspended node is up again", Duration.ofSeconds(10), others, Map.of("up", 6L));
        awaitEverywhere(
                "the suspended node lists all nodes as up",
                Duration.ofSeconds(5),
                List.of(suspended),
                Map.of("up", 6L));
    }

    @Test
    @Order(4)
    void nodesRestartInAnyOrder() {
        nodes.parallelStream().forEach(ClusterNode::close);
        List<ClusterNode> order = new ArrayList<>(nodes);
        Collections.shuffle(order, Seed.random());
        order.forEach(ClusterNode::launch);
        order.forEach(ClusterNode::awaitReady);
        awaitEverywhere("all nodes are up again", ALL_UP, nodes, Map.of("up", 6L));
        assertThat(drives(nodes.getFirst())).isEqualTo(drivesByNode);
        readEverything(order.getLast());
    }

    private static String nodeIdOf(ClusterNode node) {
        int api = node.apiEndpoint().getPort();
        return NodeInfo.all(node.view()).stream()
                .filter(seen -> seen.address().endsWith(":" + api))
                .findFirst()
                .orElseThrow(() -> new AssertionError(node + " is not in its own view"))
                .nodeId();
    }

    private static void awaitEverywhere(
            String what, Duration bound, List<ClusterNode> where, Map<String, Long> counts) {
        Waiting.until(
                what, bound, () -> where.stream().allMatch(node -> node.counts().equals(counts)));
    }

    private static Map<String, Set<String>> drives(ClusterNode node) {
        return NodeInfo.all(node.view()).stream()
                .collect(Collectors.toMap(
                        NodeInfo::nodeId,
                        seen -> seen.drives().stream()
                                .map(NodeInfo.Drive::driveId)
                                .collect(Collectors.toSet())));
    }

    private static boolean canPut(ClusterNode node, String key) {
        try (S3Client s3 = node.client()) {
            put(s3, key, RandomBytes.of(key.hashCode(), 300_000));
            return true;
        } catch (SdkException _) {
            return false;
        }
    }

    private static void put(S3Client s3, String key, byte[] bytes) {
        s3.putObject(b -> b.bucket("six").key(key), RequestBody.fromBytes(bytes));
        objects.put(key, bytes);
    }

    private static void readEverything(ClusterNode node) {
        try (S3Client s3 = node.client()) {
            objects.forEach((key, bytes) -> assertThat(
                            s3.getObjectAsBytes(b -> b.bucket("six").key(key)).asByteArray())
                    .as("%s by %s", key, node)
                    .isEqualTo(bytes));
        }
    }
}
