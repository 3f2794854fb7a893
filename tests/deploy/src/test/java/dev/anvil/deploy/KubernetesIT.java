package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.ReleaseHistory;
import com.marcnuri.helm.UpgradeCommand;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs, upgrades, rolls back and removes the chart with Helm on Kubernetes' own API server, which validates every
 * object. No pods are started. Requires kube-apiserver and etcd on the PATH.
 */
@RunsIn(Level.PACKAGES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubernetesIT {
    private static final String NAMESPACE = "s3";
    private static final String RELEASE = "anvil";
    private static final String REGISTRY = "registry.example.com";
    private static final Path GOLDEN = Path.of("src/test/resources/golden/defaults.yaml");

    /** Stands in for the definition that the operator CloudNativePG installs. */
    private static final String CLUSTER_DEFINITION = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: clusters.postgresql.cnpg.io}
            spec:
              group: postgresql.cnpg.io
              scope: Namespaced
              names: {kind: Cluster, plural: clusters}
              versions:
                - name: v1
                  served: true
                  storage: true
                  schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
            """;

    @TempDir
    static Path folder;

    private static ApiServer server;
    private static Path chart;
    private static Map<String, String> firstSecrets = Map.of();

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        server = ApiServer.start(folder);
        chart = FittingChart.of(server.version(), folder);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (server != null) {
            server.close();
        }
    }

    @Test
    @Order(1)
    void serverAcceptsEveryObject() throws IOException {
        install();
        List<HasMetadata> rendered = Chart.objects(FittingChart.inWordsOf(server.version(), DeployFolder.read(GOLDEN)));
        assertThat(rendered).hasSizeGreaterThan(20);
        assertThat(rendered)
                .filteredOn(object -> !annotations(object).containsKey("helm.sh/hook"))
                .allSatisfy(object -> assertThat(
                                client().resource(object).inNamespace(NAMESPACE).get())
                        .as("%s %s", object.getKind(), object.getMetadata().getName())
                        .isNotNull());
        firstSecrets = secrets();
        assertThat(firstSecrets).hasSizeGreaterThanOrEqualTo(5);
    }

    @Test
    @Order(2)
    void upgradeAppliesChangesAndKeepsSecrets() throws IOException {
        upgrade().set("gateway.replicas", 4).set("storage.replicas", 7).call();
        assertThat(gateways()).isEqualTo(4);
        assertThat(storageNodes()).isEqualTo(7);
        assertThat(secrets()).isEqualTo(firstSecrets);
    }

    @Test
    @Order(3)
    void refusedUpgradeChangesNothing() throws IOException {
        UpgradeCommand fewer = upgrade().set("gateway.replicas", 2).set("storage.replicas", 6);
        assertThatThrownBy(fewer::call).hasMessageContaining("storage.allowScaleDown");
        assertThat(gateways()).isEqualTo(4);
        assertThat(storageNodes()).isEqualTo(7);
    }

    /** The volumes of a StatefulSet cannot be changed. Other objects have been upgraded by then. */
    @Test
    @Order(4)
    void failedUpgradeIsRolledBack() throws IOException {
        UpgradeCommand refused = upgrade()
                .set("gateway.replicas", 5)
                .set("storage.replicas", 7)
                .set("storage.drives.size", "7Gi")
                .atomic()
                .withTimeout(5);
        // Helm also waits for pods, which are never started here, and reports a timeout.
        assertThatThrownBy(refused::call).hasMessageContaining("updates to statefulset spec");
        assertThat(gateways()).isEqualTo(4);
        assertThat(storageNodes()).isEqualTo(7);
        assertThat(secrets()).isEqualTo(firstSecrets);
        List<ReleaseHistory> history = Helm.history(RELEASE)
                .withNamespace(NAMESPACE)
                .withKubeConfig(server.kubeconfig())
                .call();
        // The refused upgrade and the rollback.
        assertThat(history.getLast().getRevision()).isEqualTo(4);
    }

    @Test
    @Order(5)
    void reinstallationReusesSecrets() throws IOException {
        Helm.uninstall(RELEASE)
                .withNamespace(NAMESPACE)
                .withKubeConfig(server.kubeconfig())
                .call();
        assertThat(client().apps().deployments().inNamespace(NAMESPACE).list().getItems())
                .isEmpty();
        assertThat(secrets()).isEqualTo(firstSecrets);
        install();
        assertThat(secrets()).isEqualTo(firstSecrets);
    }

    @Test
    @Order(6)
    void modeChangesOnlyWithoutItsRecordAndTheDatabasesOutliveTheRelease() throws IOException {
        client().resource(CLUSTER_DEFINITION).create();
        await().ignoreExceptions().until(() -> databaseClusters().isEmpty());
        UpgradeCommand change = upgrade().set("postgresql.mode", "cloudnativepg");
        assertThatThrownBy(change::call).hasMessageContaining("Changing the database");

        client().configMaps().inNamespace(NAMESPACE).withName("anvil-catalogue").delete();
        change.call();
        List<String> clusters = databaseClusters();
        assertThat(clusters).hasSize(2);
        assertThat(client().secrets()
                        .inNamespace(NAMESPACE)
                        .withName("anvil-postgres")
                        .get())
                .isNotNull();

        Helm.uninstall(RELEASE)
                .withNamespace(NAMESPACE)
                .withKubeConfig(server.kubeconfig())
                .call();
        assertThatThrownBy(KubernetesIT::install).hasMessageContaining("created with postgresql.mode=cloudnativepg");
        change.install().call();
        assertThat(databaseClusters()).isEqualTo(clusters);
        assertThat(secrets()).isEqualTo(firstSecrets);
    }

    /** Returns their unique ids, which a cluster that is created again does not keep. */
    private static List<String> databaseClusters() {
        return client()
                .genericKubernetesResources("postgresql.cnpg.io/v1", "Cluster")
                .inNamespace(NAMESPACE)
                .list()
                .getItems()
                .stream()
                .map(cluster -> cluster.getMetadata().getUid())
                .toList();
    }

    private static void install() throws IOException {
        new Helm(chart)
                .install()
                .withName(RELEASE)
                .withNamespace(NAMESPACE)
                .createNamespace()
                .withKubeConfig(server.kubeconfig())
                .set("image.registry", REGISTRY)
                .call();
    }

    private static UpgradeCommand upgrade() throws IOException {
        return new Helm(chart)
                .upgrade()
                .withName(RELEASE)
                .withNamespace(NAMESPACE)
                .withKubeConfig(server.kubeconfig())
                .set("image.registry", REGISTRY);
    }

    private static KubernetesClient client() {
        return server.client();
    }

    private static int gateways() {
        return client().apps()
                .deployments()
                .inNamespace(NAMESPACE)
                .withName("anvil-gateway")
                .get()
                .getSpec()
                .getReplicas();
    }

    private static int storageNodes() {
        return client().apps()
                .statefulSets()
                .inNamespace(NAMESPACE)
                .withName("anvil-storage")
                .get()
                .getSpec()
                .getReplicas();
    }

    private static Map<String, String> secrets() {
        Secret secret = client().secrets()
                .inNamespace(NAMESPACE)
                .withName("anvil-secrets")
                .get();
        return Map.copyOf(secret.getData());
    }

    private static Map<String, String> annotations(HasMetadata object) {
        Map<String, String> annotations = object.getMetadata().getAnnotations();
        return annotations == null ? Map.of() : annotations;
    }
}
