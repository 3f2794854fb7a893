package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.Release;
import com.marcnuri.helm.UpgradeCommand;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Runs the chart in a cluster with pods, while a client uploads and downloads objects.
 * {@code -Danvil.kubeconfig=PATH} names a test cluster with the images of the chart and a default storage class. The
 * test uses the namespace {@code anvil-it} exclusively. {@code -Danvil.cluster.complete=true} also tests network
 * policies and autoscaling, which needs a metrics server.
 */
@RunsIn(Level.BY_HAND)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PodsIT {
    private static final Path KUBECONFIG = Path.of(System.getProperty("anvil.kubeconfig", ""));
    private static final String NAMESPACE = "anvil-it";
    private static final String RELEASE = "anvil";
    private static final String COMPLETE = "anvil.cluster.complete";
    private static final int SECONDS_FOR_ALL = 900;
    /** The timeout of the failed upgrade. It also applies to the rollback, which starts pods. */
    private static final int SECONDS_IN_VAIN = 120;

    private static final Duration LIMIT = Duration.ofMinutes(5);

    private static Cluster cluster;
    private static LoadPod load;

    @BeforeAll
    static void start() {
        cluster = new Cluster(KUBECONFIG, NAMESPACE);
        load = new LoadPod(cluster);
    }

    @AfterAll
    static void stop() {
        cluster.deleteNamespace();
        cluster.close();
    }

    @Test
    @Order(1)
    void everyPodBecomesReady() throws Exception {
        new Helm(DeployFolder.chart())
                .install()
                .withName(RELEASE)
                .withNamespace(NAMESPACE)
                .createNamespace()
                .withKubeConfig(KUBECONFIG)
                .withValuesFile(small())
                .set("storage.replicas", 8)
                .set("storage.admissionPolicy", true)
                .set("gateway.adminApi", true)
                .waitReady()
                .withTimeout(SECONDS_FOR_ALL)
                .call();
        assertThat(ready()).hasSize(18);
        load.start();
        load.assertContinuesWithoutFailures();
    }

    @Test
    @Order(2)
    void chartTestSucceeds() {
        Release tested = Helm.test(RELEASE)
                .withNamespace(NAMESPACE)
                .withKubeConfig(KUBECONFIG)
                .withTimeout(SECONDS_FOR_ALL)
                .call();
        assertThat(tested.getStatus()).isEqualTo("deployed");
    }

    /** The client is an ordinary pod in this namespace. */
    @Test
    @Order(3)
    void networkPoliciesExposeOnlyGateways() {
        assumeTrue(Boolean.getBoolean(COMPLETE), "needs -D" + COMPLETE + "=true");
        assertThat(load.reaches("anvil-gateway", 9000)).isTrue();
        assertThat(load.reaches("anvil-gateway", 50051)).isTrue();
        assertThat(load.reaches("anvil-metadata", 50061)).isFalse();
        assertThat(load.reaches("anvil-membership", 50081)).isFalse();
        assertThat(load.reaches("anvil-storage-0.anvil-storage", 50071)).isFalse();
        assertThat(load.reaches("anvil-postgres", 5432)).isFalse();
    }

    @Test
    @Order(4)
    void killedPodReturnsWithItsDrive() throws Exception {
        String drive = cluster.anvil("admin", "nodes", "list");
        Pod killed = cluster.pod("anvil-storage-3");
        cluster.kill("anvil-storage-3");
        cluster.await(
                LIMIT,
                () -> cluster.pod("anvil-storage-3") != null
                        && !uid(cluster.pod("anvil-storage-3")).equals(uid(killed))
                        && cluster.isReady("anvil-storage-3"));
        assertThat(nodeId(cluster.anvil("admin", "nodes", "list"), 3)).isEqualTo(nodeId(drive, 3));
        load.assertContinuesWithoutFailures();
    }

    @Test
    @Order(5)
    void nodesWithObjectsAreNotRemoved() {
        UpgradeCommand fewer = upgrade(6);
        assertThatThrownBy(fewer::call).hasMessageContaining("storage.allowScaleDown");
        assertThatThrownBy(() -> cluster.scale("anvil-storage", 6))
                .isInstanceOf(KubernetesClientException.class)
                .hasMessageContaining("would be unavailable");
        assertThat(cluster.replicas("anvil-storage")).isEqualTo(8);
    }

    @Test
    @Order(6)
    void drainedNodesAreRemoved() throws Exception {
        String nodes = cluster.anvil("admin", "nodes", "list");
        for (int node : List.of(7, 6)) {
            cluster.anvil("admin", "nodes", "drain", nodeId(nodes, node), "--wait", "--yes");
            cluster.anvil("admin", "nodes", "decommission", nodeId(nodes, node));
        }
        upgrade(6).set("storage.allowScaleDown", true).call();
        cluster.await(LIMIT, () -> cluster.pod("anvil-storage-6") == null && cluster.pod("anvil-storage-7") == null);
        load.assertContinuesWithoutFailures();
    }

    @Test
    @Order(7)
    void failedUpgradeIsRolledBack() throws Exception {
        UpgradeCommand missing =
                upgrade(6).set("image.tag", "there-is-no-such-version").atomic().withTimeout(SECONDS_IN_VAIN);
        assertThatThrownBy(missing::call).hasMessageContaining("rolled back");
        cluster.await(LIMIT, () -> ready().size() == 16 && cluster.pods().size() == 17);
        load.assertContinuesWithoutFailures();
    }

    /** Changing the log format changes the environment of every pod. */
    @Test
    @Order(8)
    void upgradeCausesNoFailedRequests() throws Exception {
        Set<String> before = uids();
        upgrade(6).set("logFormat", "ecs").set("gateway.replicas", 3).call();
        // The bundled PostgreSQL does not change.
        cluster.await(LIMIT, () -> uids().stream().filter(before::contains).count() == 1 && ready().size() == 17);
        load.assertContinuesWithoutFailures();
    }

    /** The CPU requests are so small that every pod uses more than 1 % of them. */
    @Test
    @Order(9)
    void autoscalerAddsGateways() throws Exception {
        assumeTrue(Boolean.getBoolean(COMPLETE), "needs -D" + COMPLETE + "=true");
        upgrade(6)
                .set("logFormat", "ecs")
                .set("gateway.autoscaling.enabled", true)
                .set("gateway.autoscaling.cpuPercent", 1)
                .set("gateway.autoscaling.max", 4)
                .call();
        cluster.await(LIMIT, () -> ready().size() == 18);
        load.assertContinuesWithoutFailures();
    }

    @Test
    @Order(10)
    void volumesAndSecretsSurviveUninstallation() throws Exception {
        long claims = cluster.claims();
        String key = cluster.secret("encryption-key");
        Helm.uninstall(RELEASE)
                .withNamespace(NAMESPACE)
                .withKubeConfig(KUBECONFIG)
                .call();
        cluster.await(LIMIT, () -> ready().isEmpty());
        assertThat(cluster.claims()).isEqualTo(claims);
        assertThat(cluster.secret("encryption-key")).isEqualTo(key);
    }

    private static UpgradeCommand upgrade(int storageNodes) {
        return new Helm(DeployFolder.chart())
                .upgrade()
                .withName(RELEASE)
                .withNamespace(NAMESPACE)
                .withKubeConfig(KUBECONFIG)
                .withValuesFile(small())
                .set("storage.replicas", storageNodes)
                .set("storage.admissionPolicy", true)
                .set("gateway.adminApi", true)
                .waitReady()
                .withTimeout(SECONDS_FOR_ALL);
    }

    private static Path small() {
        return DeployFolder.chart().resolve("values-small.yaml");
    }

    /** Returns the pods of the release, without others in the namespace. */
    private static List<Pod> ready() {
        return cluster.pods().stream()
                .filter(pod -> pod.getMetadata().getLabels() != null
                        && RELEASE.equals(pod.getMetadata().getLabels().get("app.kubernetes.io/instance")))
                .filter(pod -> cluster.isReady(pod.getMetadata().getName()))
                .toList();
    }

    private static Set<String> uids() {
        return ready().stream().map(PodsIT::uid).collect(Collectors.toSet());
    }

    private static String uid(Pod pod) {
        return pod.getMetadata().getUid();
    }

    private static String nodeId(String nodes, int storageNode) {
        return nodes.lines()
                .filter(line -> line.contains(" anvil-storage-" + storageNode + " "))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .findFirst()
                .orElseThrow(() -> new AssertionError(nodes));
    }
}
