package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.ProxyKind;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Six nodes in three zones, two of them behind a proxy. Under continuous load every process is restarted one by one for
 * an {@link Upgrade}, and then a whole zone is lost. Needs an idle machine for six JVMs.
 */
@RunsIn(Level.UPGRADES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RollingRestartIT {
    private static final int NODES = 6;
    private static final List<String> ZONES = List.of("a", "b", "c");
    private static final Duration ALL_UP = Duration.ofSeconds(60);
    /** The drain delay and the shutdown time of one of six JVMs. */
    private static final Duration SOON = Duration.ofSeconds(12);

    private static final String BUCKET = "rolling";

    @TempDir
    static Path folder;

    private static Upgrade upgrade;
    private static EmbeddedPostgres postgres;
    private static final List<ClusterNode> nodes = new ArrayList<>();
    private static BehindProxy proxy;

    @BeforeAll
    static void start() throws IOException, SQLException {
        assumeTrue(ProxyKind.HAPROXY.isInstalled(), "HAProxy is not installed");
        assumeTrue(Tool.isInstalled("openssl"), "openssl is not installed, which makes the proxy's certificate");
        upgrade = Upgrade.prepare(folder);
        postgres = ClusterDatabases.start();
        Map<String, String> environment =
                new HashMap<>(ClusterDatabases.settings("127.0.0.1", postgres.getPort(), "rolling-1", "c3".repeat(32)));
        environment.put("ANVIL_SHUTDOWN_DELAY", "3s");
        for (int i = 0; i < NODES; i++) {
            ClusterNode node = new ClusterNode(folder.resolve("node-" + (i + 1)), environment, "--drives", "1");
            node.set("ANVIL_ZONE", ZONES.get(i % ZONES.size()));
            // Of the two gateways behind the proxy, one uses only gRPC.
            node.set("ANVIL_SHARD_SOCKETS", String.valueOf(i != 1));
            nodes.add(node.of(upgrade.from()));
        }
        String all = nodes.stream().map(ClusterNode::clusterAddress).collect(Collectors.joining(","));
        nodes.forEach(node -> node.set("BOOTSTRAP_ADDRS", all));
        nodes.forEach(ClusterNode::launch);
        nodes.forEach(ClusterNode::awaitReady);
        awaitAllUp();
        List<ClusterNode> gateways = nodes.subList(0, 2);
        proxy = BehindProxy.start(
                ProxyKind.HAPROXY,
                folder.resolve("proxy"),
                nodes.getFirst(),
                new ProxyKind.Gateways(
                        ports(gateways, ClusterNode::s3Endpoint), ports(gateways, ClusterNode::apiEndpoint)),
                TestCertificate.make(folder.resolve("tls")));
        try (S3Client s3 = proxy.client()) {
            s3.createBucket(b -> b.bucket(BUCKET));
            s3.putObject(b -> b.bucket(BUCKET).key("read"), RequestBody.fromBytes(RandomBytes.of(3, 300_000)));
        }
    }

    private static List<Integer> ports(List<ClusterNode> gateways, Function<ClusterNode, URI> endpoint) {
        return gateways.stream().map(endpoint).map(URI::getPort).toList();
    }

    @AfterAll
    static void stop() throws IOException {
        if (proxy != null) {
            proxy.close();
        }
        nodes.parallelStream().forEach(ClusterNode::close);
        nodes.clear();
        if (postgres != null) {
            postgres.close();
        }
    }

    @Test
    @Order(1)
    void rollingRestartCausesNoFailedRequests() {
        try (S3Client s3 = proxy.client()) {
            try (ClientLoad load = ClientLoad.start(3, (client, round) -> work(s3, client, round))) {
                load.awaitRounds(20);
                for (ClusterNode node : nodes) {
                    node.close();
                    load.awaitRounds(10);
                    node.of(upgrade.to()).launch().awaitReady();
                    awaitAllUp();
                    assertThat(load.failures())
                            .as("restart of %s: %s", node, proxy.output())
                            .isEmpty();
                }
                load.awaitRounds(20);
                assertThat(load.failures()).isEmpty();
            }
        }
        upgrade.requireApplied(nodes.getFirst());
    }

    @Test
    @Order(2)
    void lossOfAZoneCausesNoFailedRequests() {
        try (S3Client s3 = proxy.client();
                ClientLoad load = ClientLoad.start(3, (client, round) -> work(s3, client, round))) {
            load.awaitRounds(20);
            // The last zone has no gateway behind the proxy.
            List.of(nodes.get(2), nodes.get(5)).forEach(ClusterNode::kill);
            load.awaitRounds(60);
            assertThat(load.failures()).as("without a zone: %s", proxy.output()).isEmpty();
        }
    }

    /**
     * Gateways of other nodes have streams to its drives. The node ends them itself, so that an upgrade does not wait
     * for the server's grace period.
     */
    @Test
    @Order(3)
    void stoppedServiceDisappearsSoon() {
        ClusterNode stopping = nodes.get(1);
        long began = System.nanoTime();
        stopping.close();
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(SOON);
    }

    private static void awaitAllUp() {
        try {
            Waiting.until(
                    "all members list all nodes as up",
                    ALL_UP,
                    () -> nodes.stream().allMatch(node -> node.counts().equals(Map.of("up", (long) NODES))));
        } catch (AssertionError late) {
            nodes.forEach(ClusterNode::requireRunning);
            nodes.forEach(node -> System.out.println(node + " has printed:\n" + node.output()));
            throw late;
        }
    }

    private static void work(S3Client s3, int client, int round) {
        assertThat(s3.getObjectAsBytes(b -> b.bucket(BUCKET).key("read")).asByteArray())
                .isEqualTo(RandomBytes.of(3, 300_000));
        String key = "written-" + client + "-" + round;
        byte[] bytes = RandomBytes.of(key.hashCode(), round % 2 == 0 ? 100_000 : 400_000);
        s3.putObject(b -> b.bucket(BUCKET).key(key), RequestBody.fromBytes(bytes));
        assertThat(s3.getObjectAsBytes(b -> b.bucket(BUCKET).key(key)).asByteArray())
                .isEqualTo(bytes);
    }
}
