package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.status.NodeInfo;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Follows docs/operations/scaling.md: starts one node, adds a second one, and removes a node. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@RunsIn(Level.REBALANCING)
class GrowingClusterIT {
    private static final byte[] OBJECT = RandomBytes.of(4, 2 << 20);

    @TempDir
    static Path folder;

    private static ClusterNode first;
    private static ClusterNode second;
    private static @Nullable ClusterNode third;

    @BeforeAll
    static void startTheFirst() {
        first = new ClusterNode(folder.resolve("node-1"), Map.of(), "--drives", "2", "--init-cluster").up();
        second = new ClusterNode(folder.resolve("node-2"), shared(first), "--drives", "2");
        second.set("ANVIL_NODE_NAME", "second");
    }

    /** Returns the settings that the operator copies: the lines of node.env and the address of the first node. */
    private static Map<String, String> shared(ClusterNode node) {
        Map<String, String> environment = new HashMap<>(node.env());
        environment.put("BOOTSTRAP_ADDRS", node.clusterAddress());
        return environment;
    }

    @AfterAll
    static void stop() {
        if (third != null) {
            third.close();
        }
        second.close();
        first.close();
    }

    @Test
    @Order(1)
    void secondNodeJoinsWithOneAddress() throws IOException {
        try (S3Client s3 = first.client()) {
            s3.createBucket(b -> b.bucket("grown"));
            s3.putObject(b -> b.bucket("grown").key("before"), RequestBody.fromBytes(OBJECT));
        }
        second.up();

        for (ClusterNode node : List.of(first, second)) {
            Waiting.until(
                    node + " lists two nodes",
                    Duration.ofSeconds(5),
                    () -> node.counts().equals(Map.of("up", 2L)));
        }
        assertThat(second.udpPorts())
                .as("ENABLE_MDNS=false: gossip and no multicast")
                .contains(Integer.parseInt(second.clusterAddress().split("/", -1)[4]))
                .doesNotContain(5353);
        assertThat(Files.exists(second.data().resolve("postgres"))).isFalse();
        assertThat(second.keys()).isEqualTo(first.keys());
        assertThat(second.region()).isEqualTo(first.region());
        assertThat(bytesOfShards(second)).isLessThan(1 << 16);
        try (S3Client s3OfFirst = first.client();
                S3Client s3OfSecond = second.client()) {
            s3OfFirst.putObject(b -> b.bucket("grown").key("after"), RequestBody.fromBytes(OBJECT));
            for (String key : List.of("before", "after")) {
                assertThat(s3OfSecond
                                .getObjectAsBytes(b -> b.bucket("grown").key(key))
                                .asByteArray())
                        .as(key)
                        .isEqualTo(OBJECT);
            }
        }
        assertThat(first.shardsOn(idOf(second)))
                .as("half of the shards are on the second node")
                .isGreaterThanOrEqualTo(2);
    }

    @Test
    @Order(2)
    void statusAndNodesListShowBothNodes() {
        String list =
                first.anvil("admin", "nodes", "list", "--json").succeeded().output();
        assertThat(list.split("\"roles\"", -1)).hasSize(3);
        assertThat(list).contains("\"state\": \"up\"", "\"capacityBytes\": ", "\"since\": \"");
        assertThat(second.anvil("status", "--json").succeeded().output())
                .contains("\"nodes\": [", "\"state\": \"up\"", "\"driveId\"");
        assertThat(second.anvil("status").succeeded().output()).contains("2 up", "2+2", "has the only catalogue");
    }

    @Test
    @Order(3)
    void killedNodeIsDownAndReturnsWithItsIdentity() {
        String id = idOf(second);
        second.kill();
        reads(first, "before", "after");
        Waiting.until(
                "the killed node is down",
                Duration.ofSeconds(15),
                () -> first.counts().equals(Map.of("up", 1L, "down", 1L)));
        reads(first, "before", "after");
        try (S3Client s3 = first.client()) {
            s3.putObject(b -> b.bucket("grown").key("meanwhile"), RequestBody.fromBytes(OBJECT));
        }
        // No process listens at this address. The node works because it connects to the others, but later nodes cannot
        // connect to it.
        second.set("PUBLIC_CLUSTER_ADDRS", "/ip4/127.0.0.1/udp/" + FreePorts.one() + "/quic-v1");
        second.up();
        Waiting.until(
                "the node is up again",
                Duration.ofSeconds(5),
                () -> first.counts().equals(Map.of("up", 2L)));
        assertThat(idOf(second)).isEqualTo(id);
        reads(second, "meanwhile");
        Waiting.until(
                "the status contains a warning",
                Duration.ofSeconds(20),
                () -> second.anvil("status").succeeded().output().contains("No other peer can reach"));
        assertThat(read(second.data().resolve("anvil.log"))).contains("No other peer can reach", "PUBLIC_ADDRS");
        assertThat(first.anvil("status").succeeded().output()).doesNotContain("No other peer");
    }

    @Test
    @Order(4)
    void suspendedNodeIsSuspectAndRecovers() {
        second.signal("STOP");
        try {
            Waiting.until(
                    "the suspended node is suspect or down",
                    Duration.ofSeconds(5),
                    () -> first.counts().equals(Map.of("up", 1L, "suspect", 1L))
                            || first.counts().equals(Map.of("up", 1L, "down", 1L)));
            reads(first, "before", "after");
        } finally {
            second.signal("CONT");
        }
        for (ClusterNode node : List.of(first, second)) {
            Waiting.until(
                    node + " lists both nodes as up",
                    Duration.ofSeconds(10),
                    () -> node.counts().equals(Map.of("up", 2L)));
        }
    }

    /** {@code -Danvil.campaign.seconds=600} sets the duration. */
    @Test
    @Order(5)
    void randomInputDoesNotAffectANode() throws Exception {
        long seed = Seed.value();
        Footprint before = first.footprint();
        long begun = System.nanoTime();
        long end = begun
                + Duration.ofSeconds(Integer.getInteger("anvil.campaign.seconds", 5))
                        .toNanos();
        try (HostileTraffic traffic = new HostileTraffic(first.clusterAddress(), seed)) {
            do {
                traffic.round();
                assertThat(first.counts()).isEqualTo(Map.of("up", 2L));
                assertThat(second.counts()).isEqualTo(Map.of("up", 2L));
                assertThat(first.footprint().residentBytes() - before.residentBytes())
                        .as("bytes more than before, after %s", traffic)
                        .isLessThan(256L << 20);
            } while (System.nanoTime() < end);
            assertThat(traffic.streams()).isPositive();
            assertThat(traffic.receivedMessages()).isZero();
            Footprint after = first.footprint();
            double share = (double) after.cpu().minus(before.cpu()).toNanos() / (System.nanoTime() - begun);
            System.out.println(traffic + ": " + before + " became " + after + ", " + share + " of a core");
            assertThat(share).as("CPU cores used because of invalid traffic").isLessThan(1);
        }
        reads(first, "before", "after");
        Waiting.until(
                "the node uses little CPU time again",
                Duration.ofSeconds(20),
                () -> first.cpuShare(Duration.ofSeconds(1)) < 0.5);
    }

    @Test
    @Order(6)
    void nodeWithStorageRoleAddsItsDrives() {
        // Blobs with 4+2, also deleted ones in the history, need six drives after the second node is drained.
        ClusterNode added = new ClusterNode(
                folder.resolve("node-3"), shared(first), "--drives", "4", "--roles", "storage,membership");
        third = added;
        added.up();
        Waiting.until("three nodes", Duration.ofSeconds(5), () -> first.counts().equals(Map.of("up", 3L)));
        // The services of a node appear one by one.
        Waiting.until(
                "a node with storage, membership and four drives",
                Duration.ofSeconds(10),
                () -> NodeInfo.all(first.view()).stream()
                        .anyMatch(node -> node.roles().equals(List.of("storage", "membership"))
                                && node.drives().size() == 4));
        try (Meters meters = new Meters(added)) {
            assertThat(meters.sum("anvil_cluster_peers", "state=\"up\"")).isEqualTo(3);
            assertThat(meters.series("anvil_storage_drive_failed")).hasSize(4);
            assertThat(meters.sum("anvil_storage_drive_failed", "service=\"storage-node\""))
                    .isZero();
        }
        Waiting.until("its drives receive new shards", Duration.ofSeconds(10), () -> {
            try (S3Client s3 = first.client()) {
                s3.putObject(b -> b.bucket("grown").key("spread"), RequestBody.fromBytes(OBJECT));
                s3.deleteObject(b -> b.bucket("grown").key("spread"));
                return bytesOfShards(added) > 0;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Test
    @Order(7)
    void nodeIsDrainedAndRemoved() {
        String id = idOf(second);
        Tool.Outcome tooEarly = first.anvil("admin", "nodes", "decommission", id);
        assertThat(tooEarly.status()).isNotZero();
        assertThat(tooEarly.output()).contains("drain it first");

        first.anvil("admin", "nodes", "drain", "second", "--yes").succeeded();
        Waiting.until(
                "all members list the node as draining",
                Duration.ofSeconds(5),
                () -> first.counts().equals(Map.of("up", 2L, "draining", 1L))
                        && second.counts().equals(Map.of("up", 2L, "draining", 1L)));
        // A node that is stopped regularly is down immediately. The state that an operator has set survives a restart.
        second.close();
        Waiting.until(
                "the stopped node is down",
                Duration.ofSeconds(2),
                () -> first.counts().equals(Map.of("up", 2L, "down", 1L)));
        second.up();
        Waiting.until(
                "the node is still draining",
                Duration.ofSeconds(5),
                () -> second.counts().equals(Map.of("up", 2L, "draining", 1L)));
        assertThat(first.anvil("admin", "nodes", "drain", id, "--wait")
                        .succeeded()
                        .output())
                .contains("has no shards left");
        try (S3Client s3 = second.client()) {
            s3.putObject(b -> b.bucket("grown").key("drained"), RequestBody.fromBytes(OBJECT));
        }
        assertThat(first.anvil("admin", "nodes", "shards", id, "--json")
                        .succeeded()
                        .output())
                .contains("\"shards\": 0")
                .doesNotContainPattern("\"shards\": [1-9]");

        first.anvil("admin", "nodes", "decommission", id).succeeded();
        second.close();
        Waiting.until(
                "the node is removed",
                Duration.ofSeconds(5),
                () -> first.counts().equals(Map.of("up", 2L, "decommissioned", 1L)));
        reads(first, "before", "after", "meanwhile", "drained");
        try (S3Client s3 = first.client()) {
            s3.putObject(b -> b.bucket("grown").key("without"), RequestBody.fromBytes(OBJECT));
        }
        reads(first, "without");
    }

    private static void reads(ClusterNode node, String... keys) {
        try (S3Client s3 = node.client()) {
            for (String key : keys) {
                assertThat(s3.getObjectAsBytes(b -> b.bucket("grown").key(key)).asByteArray())
                        .as("%s by %s", key, node)
                        .isEqualTo(OBJECT);
            }
        }
    }

    @Test
    @Order(8)
    void nodeWithAnotherSecretIsRefused() {
        Map<String, String> wrong = shared(first);
        wrong.put("ANVIL_CLUSTER_SECRET", "a secret that the others do not have");
        ClusterNode otherSecret = new ClusterNode(
                folder.resolve("other-secret"), wrong, "--drives", "1", "--roles", "storage,membership");
        long before = first.view().getNodesList().size();
        try (otherSecret) {
            otherSecret.launch();
            Path log = otherSecret.data().resolve("anvil.log");
            Waiting.until(
                    "the log contains the reason for the refusal",
                    Duration.ofSeconds(30),
                    () -> read(log).contains("a different ANVIL_CLUSTER_SECRET"));
            assertThat(otherSecret.anvil("status").output()).contains("WARNING", "a different ANVIL_CLUSTER_SECRET");
            assertThat(otherSecret.data().resolve("node.env")).doesNotExist();
            assertThat(first.view().getNodesList()).hasSize((int) before);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException _) {
            return "";
        }
    }

    /** Returns the id in the cluster's view of the node with the drive. */
    private static String idOf(ClusterNode node) {
        Waiting.until(
                node + " lists its own gateway",
                Duration.ofSeconds(3),
                () -> NodeInfo.all(node.view()).stream()
                        .anyMatch(seen -> node.value("ANVIL_ENDPOINT").endsWith(seen.address())));
        return NodeInfo.all(node.view()).stream()
                .filter(seen -> node.value("ANVIL_ENDPOINT").endsWith(seen.address()))
                .map(NodeInfo::nodeId)
                .findFirst()
                .orElseThrow();
    }

    private static long bytesOfShards(ClusterNode node) throws IOException {
        try (Stream<Path> files = Files.walk(node.data().resolve("drives"), 2)) {
            return files.filter(file -> file.getFileName().toString().startsWith("segment-"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }
}
