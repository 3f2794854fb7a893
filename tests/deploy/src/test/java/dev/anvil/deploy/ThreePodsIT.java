package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Document;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Operates the compact mode of the chart with the commands of kubernetes.md and the values of apply.md, beside a client
 * that does not retry. The tests build on each other.
 */
@RunsIn(Level.PODS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ThreePodsIT {
    private static final Document GUIDE = Document.read("docs/operations/kubernetes.md");
    private static final Document APPLY =
            Document.read("docs/operations/apply.md").section("## In Kubernetes");
    private static final String SHOP_SECRET = "abcdefghijklmnopqrst".repeat(2);
    private static final Duration LIMIT = Duration.ofMinutes(15);

    private static final String BACKUPS = """
            extraEnv:
              - { name: ANVIL_BACKUP_TO, value: "http://backups:9000/backups" }
              - name: ANVIL_BACKUP_ACCESS_KEY
                valueFrom: { secretKeyRef: { name: backups, key: ANVIL_BACKUP_ACCESS_KEY } }
              - name: ANVIL_BACKUP_SECRET_KEY
                valueFrom: { secretKeyRef: { name: backups, key: ANVIL_BACKUP_SECRET_KEY } }
            """;

    @TempDir
    private static Path folder;

    private static Cluster cluster;
    private static LoadPod load;

    @BeforeAll
    static void install() throws Exception {
        cluster = new Cluster(folder, "anvil-it-three");
        cluster.startStoreForBackups();
        cluster.run("SHOP_SECRET=" + SHOP_SECRET + "\n"
                + APPLY.script("kubectl create namespace").replace("kubectl create namespace anvil", ""));
        cluster.run(GUIDE.script("helm install")
                .replace("=localhost", "=localhost,compact.separateMachines=false,compact.drives.size=5Gi")
                .replace("--create-namespace", "--timeout 15m --values " + values("invoices")));
        awaitAllNodes();
        load = new LoadPod(cluster);
        load.start();
        load.assertContinuesWithoutFailures();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Order(1)
    void objectsSurviveTheLossOfThePrimary() throws Exception {
        assertThat(inPod("anvil status")).contains("on the primary anvil-0");
        // Stopped processes cannot hand the catalogue over before they are killed.
        cluster.run("kubectl -n anvil exec anvil-0 -- bash -c 'kill -STOP -1'");
        cluster.run("kubectl -n anvil delete pod anvil-0 --now");
        awaitAllNodes();
        load.failuresUntilItContinues();
        load.assertAllObjectsAreReadable();
    }

    /** The format of the logs changes every pod, so the Job runs while one is replaced. */
    @Test
    @Order(2)
    void upgradeFailsNoRequest() throws Exception {
        cluster.run("helm -n anvil upgrade anvil deploy/helm/anvil --reuse-values --timeout 15m --values "
                + values("invoices, orders") + " --set logFormat=ecs,apply.manifest.buckets.orders.quota=1GiB");
        assertThat(cluster.run("kubectl -n anvil logs job/anvil-apply"))
                .contains("orders")
                .doesNotContain(SHOP_SECRET);
        awaitAllNodes();
        inPod("curl -fsS --aws-sigv4 aws:amz:us-east-1:s3 -H x-amz-content-sha256:UNSIGNED-PAYLOAD --user shop-key:"
                + SHOP_SECRET + " --upload-file /etc/passwd http://anvil-gateway:9000/orders/first");
        load.assertContinuesWithoutFailures();
    }

    /** Objects tolerate the loss of one pod, so they survive only if each waits for its repair. */
    @Test
    @Order(3)
    void allPodsLoseTheirVolumesInTurn() throws Exception {
        String replace = GUIDE.section("### Replacing a disk").code("bash").get(1);
        for (String pod : List.of("anvil-2", "anvil-1", "anvil-0")) {
            cluster.run(replace.replace("anvil-1", pod));
            cluster.await(LIMIT, () -> cluster.isReady(pod));
        }
        awaitAllNodes();
        load.assertContinuesWithoutFailures();
        load.assertAllObjectsAreReadable();
    }

    @Test
    @Order(4)
    void backupIsRestored() throws Exception {
        load.pause();
        String backup = Cluster.backupIn(inPod("anvil backup create"));
        inPod("anvil mb after-the-backup");
        cluster.run(GUIDE.section("## Restoring").code("bash").get(1).replace("NAME", backup));
        awaitAllNodes();

        assertThat(inPod("anvil ls")).contains("pods").doesNotContain("after-the-backup");
        load.assertAllObjectsAreReadable();
        load.resume();
        load.assertContinuesWithoutFailures();
    }

    @Test
    @Order(5)
    void podsGetAFurtherDrive() throws Exception {
        cluster.run(GUIDE.script("kubectl -n anvil delete statefulset anvil"));
        awaitAllNodes();
        assertThat(inPod("anvil admin drives list").lines())
                .filteredOn(line -> line.contains("drive-3"))
                .hasSize(3);
        load.assertContinuesWithoutFailures();
    }

    @Test
    @Order(6)
    void rotationOfAllSecretsFailsNoRequest() throws Exception {
        cluster.run(Document.read("docs/operations/rotation.md").script("round()"));
        awaitAllNodes();
        inPod("anvil admin keys reencrypt && anvil rotate data-keys");
        load.assertContinuesWithoutFailures();
        load.assertAllObjectsAreReadable();
    }

    private static Path values(String buckets) throws IOException {
        String manifest = APPLY.code("yaml").getFirst().replace("[invoices]", "[" + buckets + "]");
        return Files.writeString(folder.resolve("values.yaml"), manifest + BACKUPS);
    }

    private static void awaitAllNodes() throws IOException, InterruptedException {
        cluster.run("kubectl -n anvil rollout status statefulset/anvil");
        cluster.await(LIMIT, () -> {
            String status = inPod("anvil status || true");
            return status.contains(", 2 synchronous copies") && status.contains("3 up");
        });
    }

    private static String inPod(String script) throws IOException, InterruptedException {
        return cluster.run("kubectl -n anvil exec anvil-1 -- sh -c '" + script + "'");
    }
}
