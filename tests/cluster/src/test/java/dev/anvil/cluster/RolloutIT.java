package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Replaces three storage nodes as a StatefulSet does: each returns with a new address, and the next one stops as soon
 * as the probe of the chart succeeds. Objects survive only one of them. Clients do not retry, and read old objects too.
 */
@RunsIn(Level.UPGRADES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RolloutIT {
    private static final String BUCKET = "rollout";
    private static final Duration LIMIT = Duration.ofSeconds(40);
    private static final List<Integer> SIZES = List.of(4_096, 200_000, 1_500_000);
    private static final List<String> written = new CopyOnWriteArrayList<>();

    @TempDir
    static Path folder;

    private static SeparateProcesses suite;
    private static S3Client s3;

    @BeforeAll
    static void start() {
        suite = SeparateProcesses.start(
                folder, Map.of("ANVIL_STORAGE_DRIVE_COUNT", "2"), ServiceKind.STORAGE, ServiceKind.STORAGE);
        suite.all(ServiceKind.STORAGE).forEach(RolloutIT::awaitProbe);
        s3 = ClientWithoutRetries.of(suite);
        s3.createBucket(b -> b.bucket(BUCKET));
        for (int i = 0; i < 60; i++) {
            write("old-" + i);
        }
    }

    @AfterAll
    static void stop() {
        s3.close();
        suite.close();
    }

    @Test
    @Order(1)
    void newAddressesFailNoRequest() {
        replaceAll("moved", false);
    }

    @Test
    @Order(2)
    void theLossOfAllVolumesOneAfterTheOtherLosesNoObject() {
        replaceAll("emptied", true);

        assertThat(suite.anvil("status").succeeded().output()).contains("storage 3 up;");
    }

    @Test
    @Order(3)
    void withoutAWorkerTheRolloutStopsAndTheStatusSaysWhy() {
        ServiceProcess worker = suite.all(ServiceKind.WORKER).getFirst();
        ServiceProcess node = suite.all(ServiceKind.STORAGE).getFirst();
        worker.stop();
        replace(node, true);

        Waiting.until(
                "the node waits for its shards", LIMIT, () -> node.health().contains("wait for a repair"));
        assertThat(node.letsTheRolloutContinue()).isFalse();
        assertThat(suite.anvil("status", "--check").status()).isEqualTo(3);
        assertThat(suite.anvil("status").output()).contains("No worker is running", "gc-worker none");
        assertThat(suite.anvil("status", "--can-stop", node.variable("PUBLIC_GRPC_ADDR"))
                        .status())
                .isEqualTo(3);

        worker.start();
        awaitProbe(node);
    }

    @Test
    @Order(4)
    void theStatusReportsAMissingMembershipService() {
        suite.all(ServiceKind.MEMBERSHIP).getFirst().kill();

        Waiting.until(
                "the status names the service",
                LIMIT,
                () -> suite.anvil("status").output().contains("reaches no membership service"));
        read(written.getFirst());
    }

    private static void replaceAll(String prefix, boolean losesVolumes) {
        try (ClientLoad load = ClientLoad.start(2, (client, round) -> {
            write(prefix + "-" + client + "-" + round);
            read(written.get(31 * round % written.size()));
            read(written.get(written.size() - 1 - 7 * round % 20));
        })) {
            load.awaitRounds(10);
            load.throttledDuring(() -> suite.all(ServiceKind.STORAGE).forEach(node -> {
                replace(node, losesVolumes);
                awaitProbe(node);
            }));
            load.awaitRounds(10);
            assertThat(load.failures()).isEmpty();
        }
        written.forEach(RolloutIT::read);
    }

    private static void replace(ServiceProcess node, boolean losesVolumes) {
        node.stop();
        if (losesVolumes) {
            assertThat(FileSystemUtils.deleteRecursively(
                            Path.of(node.variable("ANVIL_STORAGE_DRIVES_ROOT")).toFile()))
                    .isTrue();
        }
        int port = FreePorts.one();
        node.set(Map.of(
                        "ANVIL_STORAGE_PORT",
                        String.valueOf(port),
                        "PUBLIC_GRPC_ADDR",
                        ServiceKind.Ports.address(port)))
                .launch();
    }

    private static void awaitProbe(ServiceProcess node) {
        Waiting.until(node + " lets the rollout continue", LIMIT, node::letsTheRolloutContinue);
    }

    private static void write(String key) {
        s3.putObject(b -> b.bucket(BUCKET).key(key), RequestBody.fromBytes(contentOf(key)));
        written.add(key);
    }

    private static void read(String key) {
        assertThat(s3.getObjectAsBytes(b -> b.bucket(BUCKET).key(key)).asByteArray())
                .as(key)
                .isEqualTo(contentOf(key));
    }

    private static byte[] contentOf(String key) {
        return RandomBytes.of(key.hashCode(), SIZES.get(Math.floorMod(key.hashCode(), SIZES.size())));
    }
}
