package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.testkit.Document;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.nio.file.Files;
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
import org.junit.jupiter.api.io.TempDir;

/**
 * Operates the default mode of the chart with the commands of the documents, beside a client that does not retry. The
 * tests build on each other. With {@code -Danvil.cluster.complete=true}, they also check network policies and
 * autoscaling, for which a {@link Cluster} of your own needs a network plugin and a metrics server.
 */
@RunsIn(Level.PODS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PodsIT {
    private static final Document GUIDE = Document.read("docs/operations/kubernetes.md");
    private static final boolean COMPLETE_CLUSTER = Boolean.getBoolean("anvil.cluster.complete");
    private static final String UPGRADE = "helm -n anvil upgrade anvil deploy/helm/anvil --reuse-values";
    private static final String WAIT = " --wait --timeout 15m";
    private static final Duration LIMIT = Duration.ofMinutes(10);

    @TempDir
    private static Path folder;

    private static Cluster cluster;
    private static LoadPod load;

    @BeforeAll
    static void install() throws Exception {
        cluster = new Cluster(folder, "anvil-it");
        cluster.startStoreForBackups();
        // Without the second compiler, pods start sooner on a machine that they all share.
        cluster.run("""
                helm -n anvil install anvil deploy/helm/anvil --values deploy/helm/anvil/values-small.yaml \
                --set={gateway,metadata,membership,storage,gcWorker}.javaOptions=-XX:TieredStopAtLevel=1 \
                --set storage.admissionPolicy=true,gateway.adminApi=true,gcWorker.replicas=1 \
                --set backup.to=http://backups:9000/backups,backup.existingSecret=backups""" + WAIT);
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
    void installationPassesItsOwnChecks() throws Exception {
        assertThat(cluster.run("helm -n anvil test anvil")).contains("Succeeded");
        assertThat(cluster.anvil("status", "--can-stop", "anvil-storage-0")).isNotEmpty();
        assertThat(load.reaches("anvil-gateway", 50051)).isTrue();
        if (COMPLETE_CLUSTER) {
            assertThat(load.reaches("anvil-metadata", 50061)).isFalse();
            assertThat(load.reaches("anvil-membership", 50081)).isFalse();
            assertThat(load.reaches("anvil-storage-0.anvil-storage", 50071)).isFalse();
            assertThat(load.reaches("anvil-postgres", 5432)).isFalse();
        }
    }

    @Test
    @Order(2)
    void scalingRestartsNoOtherPod() throws Exception {
        Set<String> before = readyPods();
        upgrade("gateway.replicas=3,metadata.replicas=3,membership.replicas=4,gcWorker.replicas=2,storage.replicas=7");
        assertThat(readyPods()).containsAll(before).hasSize(before.size() + 5);
        load.assertContinuesWithoutFailures();

        upgrade("gateway.replicas=2,metadata.replicas=2,membership.replicas=3,gcWorker.replicas=1");
        cluster.await(LIMIT, () -> pods().size() == before.size() + 1);
        load.assertContinuesWithoutFailures();
    }

    @Test
    @Order(3)
    void onlyDrainedNodesAreRemoved() throws Exception {
        assertThatThrownBy(() -> upgrade("storage.replicas=6")).hasMessageContaining("storage.allowScaleDown");
        assertThatThrownBy(() -> cluster.run("kubectl -n anvil scale statefulset anvil-storage --replicas=6"))
                .hasMessageContaining("would be unavailable");

        cluster.anvil("admin", "nodes", "drain", "anvil-storage-6", "--wait", "--yes");
        cluster.anvil("admin", "nodes", "decommission", "anvil-storage-6");
        upgrade("storage.replicas=6,storage.allowScaleDown=true");
        cluster.run("kubectl -n anvil delete pvc drive-1-anvil-storage-6");
        load.assertContinuesWithoutFailures();
    }

    @Test
    @Order(4)
    void killedPodReturnsWithItsDrive() throws Exception {
        String node = nodeId("anvil-storage-3");
        Set<String> before = readyPods();
        cluster.kill("anvil-storage-3");
        cluster.await(LIMIT, () -> !readyPods().equals(before) && readyPods().size() == before.size());
        assertThat(nodeId("anvil-storage-3")).isEqualTo(node);
        load.assertContinuesWithoutFailures();
    }

    /** Objects tolerate the loss of two of the six nodes, so they survive only if each pod waits for its repair. */
    @Test
    @Order(5)
    void threePodsLoseTheirVolumesInTurn() throws Exception {
        String replace = GUIDE.section("### Replacing a disk").script("kubectl -n anvil delete pvc");
        for (String pod : List.of("anvil-storage-4", "anvil-storage-2", "anvil-storage-0")) {
            String node = nodeId(pod);
            cluster.run(replace.replace("anvil-storage-4", pod));
            cluster.await(LIMIT, () -> cluster.isReady(pod));
            assertThat(nodeId(pod)).isNotEqualTo(node);
        }
        load.assertContinuesWithoutFailures();
        load.assertAllObjectsAreReadable();
    }

    /** Local volumes keep their size, so this shows only that Kubernetes and Helm accept the procedure. */
    @Test
    @Order(6)
    void claimsAreEnlargedWithoutARestart() throws Exception {
        Set<String> before = readyPods();
        cluster.run(GUIDE.script("kubectl -n anvil get pvc").replace("2Ti", "6Gi"));
        cluster.run("kubectl -n anvil rollout status statefulset/anvil-storage");
        assertThat(cluster.run("kubectl -n anvil get pvc drive-1-anvil-storage-0 -o jsonpath={.spec.resources}"))
                .contains("6Gi");
        assertThat(readyPods()).isEqualTo(before);
    }

    @Test
    @Order(7)
    void failedUpgradeIsRolledBack() throws Exception {
        int count = readyPods().size();
        assertThatThrownBy(() ->
                        cluster.run(UPGRADE + " --set image.tag=no-such-version --rollback-on-failure --timeout 2m"))
                .hasMessageContaining("rolled back");
        cluster.await(LIMIT, () -> readyPods().size() == count && pods().size() == count);
        load.assertContinuesWithoutFailures();
    }

    /** Each of the three rounds is a rollout, in which every pod except PostgreSQL's gets a new address. */
    @Test
    @Order(8)
    void rotationOfAllSecretsFailsNoRequest() throws Exception {
        Set<String> before = readyPods();
        Document rotation = Document.read("docs/operations/rotation.md").section("### Kubernetes");
        cluster.run(rotation.script("round()"));
        cluster.anvil("admin", "keys", "reencrypt");
        cluster.run(rotation.script("kubectl -n anvil create job data-keys"));
        assertThat(readyPods()).filteredOn(before::contains).hasSize(1);
        load.assertContinuesWithoutFailures();
    }

    /** The pods of groups are restarted in turn, like those of zones. */
    @Test
    @Order(9)
    void aGroupAndFurtherDrivesAreAdded() throws Exception {
        Set<String> before = readyPods();
        cluster.run(UPGRADE + " --set-json 'storage.groups=[{\"name\": \"large\", \"replicas\": 1, \"drives\": "
                + "{\"count\": 2}}]'" + WAIT);
        cluster.await(LIMIT, () -> cluster.isReady("anvil-storage-large-0"));
        assertThat(readyPods()).containsAll(before);
        cluster.run("kubectl -n anvil delete statefulset --cascade=orphan -l app.kubernetes.io/component=storage");
        cluster.run(UPGRADE + " --set storage.drives.count=2");
        cluster.run(GUIDE.script("for pod in"));
        assertThat(cluster.run("kubectl -n anvil get pvc")).contains("drive-2-anvil-storage-5");
        assertThat(readyPods()).hasSize(before.size() + 1);
        load.assertContinuesWithoutFailures();
    }

    @Test
    @Order(10)
    void backupIsRestored() throws Exception {
        load.pause();
        String log = cluster.run("""
                kubectl -n anvil create job backup --from=cronjob/anvil-backup
                kubectl -n anvil wait --for=condition=complete job/backup --timeout=10m
                kubectl -n anvil logs job/backup""");
        cluster.anvil("mb", "after-the-backup");
        cluster.run(GUIDE.section("## Restoring").code("bash").getFirst().replace("NAME", Cluster.backupIn(log)));

        assertThat(cluster.anvil("ls")).contains("pods").doesNotContain("after-the-backup");
        load.assertAllObjectsAreReadable();
        cluster.anvil("admin", "sweep", "resume", "--yes");
    }

    @Test
    @Order(11)
    void objectsSurviveAnUninstallation() throws Exception {
        Path values = Files.writeString(
                folder.resolve("values.yaml"), cluster.run("helm -n anvil get values anvil --output yaml"));
        cluster.run("kubectl -n anvil delete jobs --all; helm -n anvil uninstall anvil");
        cluster.await(LIMIT, () -> pods().isEmpty());
        cluster.run("helm -n anvil install anvil deploy/helm/anvil --values " + values + WAIT);
        cluster.run(
                "kubectl -n anvil wait --for=condition=Ready pod -l app.kubernetes.io/instance=anvil --timeout=10m");
        load.assertAllObjectsAreReadable();
        load.resume();
        load.assertContinuesWithoutFailures();

        if (COMPLETE_CLUSTER) {
            // The CPU requests are so small that every pod uses more than 1 % of them.
            int count = readyPods().size();
            upgrade("gateway.autoscaling.enabled=true,gateway.autoscaling.cpuPercent=1,gateway.autoscaling.max=4");
            cluster.await(LIMIT, () -> readyPods().size() == count + 2);
            load.assertContinuesWithoutFailures();
        }
    }

    private static void upgrade(String values) throws IOException, InterruptedException {
        cluster.run(UPGRADE + " --set " + values + WAIT);
    }

    /** Returns the pods of the release, without those that have finished. */
    private static List<Pod> pods() {
        return cluster.pods().stream()
                .filter(pod -> "anvil".equals(pod.getMetadata().getLabels().get("app.kubernetes.io/instance")))
                .filter(pod ->
                        !Set.of("Succeeded", "Failed").contains(pod.getStatus().getPhase()))
                .toList();
    }

    /** A pod that was created anew under the same name has another id. */
    private static Set<String> readyPods() {
        return pods().stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null && Readiness.isPodReady(pod))
                .map(pod ->
                        pod.getMetadata().getName() + " " + pod.getMetadata().getUid())
                .collect(Collectors.toSet());
    }

    private static String nodeId(String pod) throws IOException, InterruptedException {
        String nodes = cluster.anvil("admin", "nodes", "list");
        return nodes.lines()
                .filter(line -> line.contains(" " + pod + " ") && line.contains(" up "))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .findFirst()
                .orElseThrow(() -> new AssertionError(nodes));
    }
}
