package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Six nodes with separate addresses are partitioned into two groups of three. PostgreSQL stays with the first group.
 * Requires root for the network namespaces.
 */
@RunsIn(Level.NODES)
class PartitionIT {
    private static final Duration CONVERGED = Duration.ofSeconds(15);
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int NODES = 6;
    private static final List<Integer> WITH_DATABASE = List.of(0, 1, 2);
    private static final List<Integer> WITHOUT = List.of(3, 4, 5);

    /**
     * Each group has one node with a gateway and a metadata service. The other nodes have only drives and a membership
     * service.
     */
    private static final int CONNECTED = 0;

    private static final int DISCONNECTED = 3;

    @TempDir
    static Path folder;

    private static EmbeddedPostgres postgres;
    private static Namespaces network;
    private static TcpRelay relay;
    private static List<ClusterNode> nodes = new ArrayList<>();
    private static Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private static AtomicBoolean writing = new AtomicBoolean(true);
    private static AtomicInteger refused = new AtomicInteger();

    @BeforeAll
    static void start() throws Exception {
        Namespaces.obstacle().ifPresent(reason -> Assumptions.abort(reason));
        network = Namespaces.of(NODES);
        postgres = ClusterDatabases.start();
        relay = new TcpRelay(network.database(), postgres.getPort());
        Map<String, String> environment =
                ClusterDatabases.settings(network.database(), relay.port(), "partition-1", "six nodes on two sides");
        for (int i = 0; i < NODES; i++) {
            List<String> more = new ArrayList<>(List.of("--drives", "1"));
            if (i != CONNECTED && i != DISCONNECTED) {
                more.addAll(List.of("--roles", "storage,membership"));
            }
            nodes.add(new ClusterNode(
                    folder.resolve("node-" + i),
                    environment,
                    network.address(i),
                    network.prefix(i),
                    more.toArray(String[]::new)));
        }
        String all = nodes.stream().map(ClusterNode::clusterAddress).collect(Collectors.joining(","));
        nodes.forEach(node -> node.set("BOOTSTRAP_ADDRS", all));
        // Nodes without a metadata service create no database schema and can start at the same time.
        nodes.get(CONNECTED).up();
        nodes.get(DISCONNECTED).up();
        List<ClusterNode> withoutGateway = nodes.stream()
                .filter(node -> node != nodes.get(CONNECTED) && node != nodes.get(DISCONNECTED))
                .toList();
        withoutGateway.forEach(ClusterNode::launch);
        withoutGateway.forEach(ClusterNode::awaitReady);
    }

    @AfterAll
    static void stop() throws Exception {
        nodes.parallelStream().forEach(ClusterNode::close);
        nodes = new ArrayList<>();
        acknowledged = ConcurrentHashMap.newKeySet();
        if (postgres != null) {
            relay.close();
            postgres.close();
        }
        if (network != null) {
            network.close();
        }
    }

    @Test
    void partitionLosesNoAcknowledgedWrites() throws InterruptedException {
        ClusterNode connected = nodes.get(CONNECTED);
        ClusterNode disconnected = nodes.get(DISCONNECTED);
        awaitOnBothSides("six nodes", Map.of("up", 6L));
        try (S3Client s3 = connected.client()) {
            s3.createBucket(b -> b.bucket("partition"));
        }
        List<Thread> writers = List.of(write(CONNECTED), write(DISCONNECTED));
        Waiting.until(
                "writes on both sides", SOON, () -> acknowledgedBy(CONNECTED) > 3 && acknowledgedBy(DISCONNECTED) > 3);

        network.cut(WITH_DATABASE, WITHOUT);
        awaitOnBothSides("three nodes", Map.of("up", 3L, "down", 3L));
        int before = acknowledgedBy(CONNECTED);
        int disconnectedBefore = acknowledgedBy(DISCONNECTED);
        int refusedBefore = refused.get();
        Waiting.until("the side with the database accepts writes", SOON, () -> acknowledgedBy(CONNECTED) > before + 3);
        Waiting.until("the other side refuses writes", SOON, () -> refused.get() > refusedBefore + 1);
        assertThat(acknowledgedBy(DISCONNECTED))
                .as("acknowledged without a catalogue")
                .isEqualTo(disconnectedBefore);
        reads(connected, newest(CONNECTED));

        network.heal();
        awaitOnBothSides("six nodes again", Map.of("up", 6L));
        Waiting.until("writes on both sides again", SOON, () -> acknowledgedBy(DISCONNECTED) > disconnectedBefore + 3);
        writing.set(false);
        for (Thread writer : writers) {
            writer.join();
        }
        System.out.println(acknowledged.size() + " objects acknowledged, " + refused + " puts refused");
        for (ClusterNode reader : List.of(connected, disconnected)) {
            reads(reader, acknowledged.toArray(String[]::new));
        }
    }

    private static void awaitOnBothSides(String what, Map<String, Long> counts) {
        for (int node : List.of(CONNECTED, DISCONNECTED)) {
            Waiting.until(
                    nodes.get(node) + " lists " + what,
                    CONVERGED,
                    () -> nodes.get(node).counts().equals(counts));
        }
    }

    /** Writes objects until it is stopped. All acknowledged objects must exist at the end. */
    private static Thread write(int node) {
        return Thread.ofVirtual().start(() -> {
            try (S3Client s3 = nodes.get(node).client()) {
                for (int i = 0; writing.get(); i++) {
                    String key = "%d/%06d".formatted(node, i);
                    try {
                        s3.putObject(
                                b -> b.bucket("partition")
                                        .key(key)
                                        .overrideConfiguration(o -> o.apiCallTimeout(Duration.ofSeconds(15))),
                                RequestBody.fromBytes(bytes(key)));
                        acknowledged.add(key);
                    } catch (SdkException _) {
                        refused.incrementAndGet();
                    }
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
            }
        });
    }

    /** Returns small and large contents. */
    private static byte[] bytes(String key) {
        return RandomBytes.of(key.hashCode(), key.hashCode() % 2 == 0 ? 10_000 : 300_000);
    }

    private static int acknowledgedBy(int node) {
        return (int)
                acknowledged.stream().filter(key -> key.startsWith(node + "/")).count();
    }

    private static String newest(int node) {
        return acknowledged.stream()
                .filter(key -> key.startsWith(node + "/"))
                .max(String::compareTo)
                .orElseThrow();
    }

    private static void reads(ClusterNode node, String... keys) {
        try (S3Client s3 = node.client()) {
            for (String key : keys) {
                assertThat(s3.getObjectAsBytes(b -> b.bucket("partition").key(key))
                                .asByteArray())
                        .as("%s by %s", key, node)
                        .isEqualTo(bytes(key));
            }
        }
    }
}
