package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.marcnuri.helm.LintResult;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@RunsIn(Level.CI)
class ChartTest {
    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

    /**
     * Resources of operators, for which there are no types in the Kubernetes model. Only the golden files verify them.
     */
    private static final Set<String> OF_OPERATORS =
            Set.of("Cluster", "ScheduledBackup", "ServiceMonitor", "PrometheusRule");

    private static final String COMPONENT = "app.kubernetes.io/component";

    private static final String GLOBAL_URL = "postgresql.external.globalUrl=postgres://db/global";
    private static final String REGIONAL_URL = "postgresql.external.regionalUrl=postgres://db/regional";

    private static FakeKubernetes cluster;

    @BeforeAll
    static void start() {
        cluster = FakeKubernetes.start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void emptyCluster() {
        cluster.isEmpty();
    }

    @Test
    void commandsOfTheReadmeInstallTheServicesAndScaleTheGateways() {
        List<String> words = List.of(
                Document.read("README.md").script("helm install").strip().split("\\s+"));
        String values = words.get(words.indexOf("--values") + 1);
        List<String> setting = List.of(words.get(words.indexOf("--set") + 1).split("=", 2));

        String rendered = Chart.helm()
                .template()
                .withName("anvil")
                .withNamespace("s3")
                .withKubeVersion("1.31.0")
                .withValuesFile(Checkout.root().resolve(values))
                .set(setting.getFirst(), setting.getLast())
                .call();

        assertThat(Chart.objects(rendered))
                .filteredOn(Deployment.class::isInstance)
                .map(Deployment.class::cast)
                .filteredOn(deployment -> deployment.getSpec().getReplicas() == Integer.parseInt(setting.getLast()))
                .map(deployment -> deployment.getMetadata().getName())
                .containsExactly("anvil-gateway");
    }

    @Test
    void chartPassesLint() {
        LintResult result = Chart.helm().lint().call();
        assertThat(result.isFailed()).as("%s", result.getMessages()).isFalse();
        assertThat(result.getMessages()).noneMatch(message -> message.contains("[WARNING]"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"defaults.yaml", "production.yaml", "zones.yaml", "second-region.yaml"})
    void everyObjectIsValid(String values) {
        List<HasMetadata> objects = Chart.objects(Chart.render(values));
        assertThat(objects).hasSizeGreaterThan(20);
        List<String> unknown = new ArrayList<>();
        for (HasMetadata object : objects) {
            if (object instanceof GenericKubernetesResource generic) {
                assertThat(OF_OPERATORS).contains(generic.getKind());
            } else {
                unknown.addAll(StrictObject.unknownFields(object));
            }
        }
        assertThat(unknown).isEmpty();
        assertThat(objects.stream().map(ChartTest::id)).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"defaults.yaml", "production.yaml", "zones.yaml", "second-region.yaml"})
    void renderingMatchesTheReviewedFiles(String values) throws IOException {
        Path golden = Path.of("src/test/resources/golden", values);
        String rendered = Chart.render(values).strip() + "\n";
        if (Boolean.getBoolean("anvil.golden.update")) {
            Files.writeString(golden, rendered);
        }
        assertThat(rendered)
                .as("%s; when the change is meant: ./anvil test ChartTest -Danvil.golden.update=true", golden)
                .isEqualTo(Files.readString(golden));
    }

    @ParameterizedTest
    @ValueSource(strings = {"defaults.yaml", "production.yaml"})
    void podsRunWithoutPrivileges(String values) {
        List<PodSpec> pods = pods(Chart.objects(Chart.render(values))).toList();
        assertThat(pods.size()).isGreaterThanOrEqualTo(5);
        for (PodSpec pod : pods) {
            assertThat(pod.getAutomountServiceAccountToken()).isFalse();
            assertThat(pod.getSecurityContext().getRunAsNonRoot()).isTrue();
            assertThat(pod.getSecurityContext().getSeccompProfile().getType()).isEqualTo("RuntimeDefault");
            for (Container container : pod.getContainers()) {
                assertThat(container.getSecurityContext().getReadOnlyRootFilesystem())
                        .isTrue();
                assertThat(container.getSecurityContext().getAllowPrivilegeEscalation())
                        .isFalse();
                assertThat(container.getSecurityContext().getCapabilities().getDrop())
                        .containsExactly("ALL");
                assertThat(container.getResources().getRequests()).containsKeys("cpu", "memory");
                assertThat(container.getResources().getLimits()).containsKey("memory");
            }
        }
    }

    @Test
    void everyServiceHasAnAccountADisruptionBudgetAndProbes() {
        List<HasMetadata> objects = Chart.objects(Chart.render("defaults.yaml"));
        for (String service : List.of("gateway", "metadata", "membership", "storage", "gc-worker")) {
            assertThat(objects)
                    .anyMatch(o -> o instanceof ServiceAccount
                            && o.getMetadata().getName().equals("anvil-" + service))
                    .anyMatch(o -> o instanceof PodDisruptionBudget
                            && o.getMetadata().getName().equals("anvil-" + service));
        }
        assertThat(pods(objects).flatMap(pod -> pod.getContainers().stream()))
                .filteredOn(container -> container.getImage().startsWith("registry.example.com/anvil/"))
                .hasSize(5)
                .allSatisfy(container -> {
                    assertThat(container.getReadinessProbe().getHttpGet().getPath())
                            .isEqualTo("/actuator/health/"
                                    + (container.getName().equals("storage") ? "rollout" : "readiness"));
                    assertThat(container.getLivenessProbe()).isNotNull();
                    assertThat(container.getStartupProbe()).isNotNull();
                });
    }

    @Test
    void theCompactModeHasThreePodsThatFindEachOtherBeforeTheyAreReady() {
        List<HasMetadata> objects = Chart.objects(Chart.renderWith(
                "compact.enabled=true", "ingress.enabled=true", "ingress.consoleHost=console.example.com"));
        assertThat(objects).flatMap(StrictObject::unknownFields).isEmpty();
        assertThat(objects)
                .extracting(HasMetadata::getKind)
                .containsOnlyOnce("StatefulSet")
                .doesNotContain("Deployment");
        assertThat(objects)
                .filteredOn(object -> object.getMetadata().getName().equals("anvil-console"))
                .extracting(HasMetadata::getKind)
                .containsExactlyInAnyOrder("Service", "Ingress");
        var set = named(objects, StatefulSet.class, "anvil").getSpec();
        assertThat(set.getReplicas()).isEqualTo(3);
        assertThat(set.getPodManagementPolicy()).isEqualTo("Parallel");
        assertThat(named(objects, Service.class, set.getServiceName()).getSpec().getPublishNotReadyAddresses())
                .isTrue();
        assertThat(named(objects, Service.class, "anvil-gateway").getSpec().getSelector())
                .isEqualTo(set.getTemplate().getMetadata().getLabels());
        PodSpec pod = set.getTemplate().getSpec();
        assertThat(pod.getSecurityContext().getRunAsUser()).isNull();
        assertThat(pod.getContainers().getFirst().getImage()).startsWith("registry.example.com/anvil:");
        assertThat(pod.getContainers().getFirst().getEnv())
                .map(variable -> variable.getName() + "=" + variable.getValue())
                .contains("ANVIL_NETWORK=$(POD_NAME).anvil-nodes.s3.svc", "ANVIL_DRIVES=2")
                .anyMatch(line -> line.startsWith("ANVIL_CATALOGUE_ADDRS=anvil-0.anvil-nodes.s3.svc:50051,"));
        assertThatThrownBy(() -> Chart.renderWith("compact.enabled=true", "tls.clients=mine"))
                .hasMessageContaining("tls.clients does not apply");
    }

    @ParameterizedTest
    @ValueSource(strings = {"compact.enabled=true", "postgresql.mode=bundled"})
    void openShiftChoosesTheUsersAndGroups(String setting, @TempDir Path copy) throws IOException {
        assertThat(Chart.renderWith(setting)).contains("fsGroup:");
        assertThat(Chart.renderForOpenShift(copy, setting))
                .contains("runAsNonRoot: true")
                .doesNotContain("runAsUser:", "runAsGroup:", "fsGroup:");
    }

    @Test
    void compactPodsOfferAdministrationOnlyToAdministrators() {
        List<HasMetadata> objects = Chart.objects(Chart.renderWith(
                "compact.enabled=true", "networkPolicy.adminsFrom[0].podSelector.matchLabels.app=operator"));
        Container container = named(objects, StatefulSet.class, "anvil")
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst();
        assertThat(container.getEnv()).contains(new EnvVar("ANVIL_ADMIN_BIND_ADDR", "0.0.0.0:50052", null));
        assertThat(container.getReadinessProbe().getHttpGet().getPath()).isEqualTo("/actuator/health/rollout");
        assertThat(named(objects, NetworkPolicy.class, "anvil").getSpec().getIngress())
                .filteredOn(rule -> rule.getPorts().stream()
                        .anyMatch(port ->
                                List.of(9_001, 50_052).contains(port.getPort().getIntVal())))
                .singleElement()
                .satisfies(rule ->
                        assertThat(rule.getFrom()).hasSize(2).last().asString().contains("app=operator"));
        assertThat(Chart.renderWith("compact.enabled=true", "gateway.adminApi=true"))
                .doesNotContain("50052");
    }

    @Test
    void onlyTheAdminGatewayServesAdministration() {
        List<HasMetadata> objects = Chart.objects(Chart.render("production.yaml"));
        assertThat(environment(objects, "anvil-admin")).containsEntry("ANVIL_ADMIN_API", "true");
        assertThat(environment(objects, "anvil-gateway")).containsEntry("ANVIL_ADMIN_API", "false");
        assertThat(environment(objects, "anvil-console"))
                .containsEntry("ANVIL_CONSOLE_API_ENDPOINT", "https://anvil-admin:50051");
        assertThat(named(objects, Service.class, "anvil-gateway").getSpec().getSelector())
                .containsEntry(COMPONENT, "gateway");
        assertThatThrownBy(() -> Chart.renderWith("adminGateway.enabled=true", "gateway.adminApi=true"))
                .hasMessageContaining("set gateway.adminApi=false");
    }

    /** A rule without sources would allow all. */
    @ParameterizedTest
    @CsvSource({
        "anvil-admin, console",
        "anvil-redis, gateway admin",
        "anvil-metadata, gateway admin gc-worker",
        "anvil-storage, gateway admin gc-worker"
    })
    void networkPoliciesAllowOnlyTheCallersOfAService(String service, String callers) {
        List<HasMetadata> objects =
                Chart.objects(Chart.renderWith("adminGateway.enabled=true", "sharedCache.mode=bundled"));
        assertThat(named(objects, NetworkPolicy.class, service)
                        .getSpec()
                        .getIngress()
                        .getFirst()
                        .getFrom())
                .map(source -> source.getPodSelector().getMatchLabels().get(COMPONENT))
                .containsExactly(callers.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "compact.enabled, anvil-admin, anvil",
        "adminGateway.enabled, anvil-admin, anvil-admin",
        "gateway.adminApi, anvil-gateway, anvil-gateway"
    })
    void applyJobReachesTheAdministrationApi(String mode, String service, String policy, @TempDir Path copy)
            throws IOException {
        String bucket = "apply.manifest.buckets.photos.versioning=enabled";
        List<HasMetadata> objects = Chart.objects(Chart.renderWithHooks(
                copy,
                mode + "=true",
                bucket,
                "apply.existingSecrets[0]=keys",
                "networkPolicy.clientsFrom[0].podSelector.matchLabels.app=shop"));
        Job job = named(objects, Job.class, "anvil-apply");
        assertThat(StrictObject.unknownFields(job)).isEmpty();
        Container container =
                job.getSpec().getTemplate().getSpec().getContainers().getFirst();
        assertThat(container.getArgs())
                .containsExactly(
                        "apply", "/etc/anvil/apply/anvil.yml", "--allow", "/etc/anvil/apply", "--yes", "--wait", "15m");
        assertThat(container.getEnv()).map(EnvVar::getValue).contains("http://" + service + ":50051");
        assertThat(named(objects, ConfigMap.class, "anvil-apply").getData())
                .containsEntry("anvil.yml", "buckets:\n  photos:\n    versioning: enabled");
        assertThat(named(objects, NetworkPolicy.class, policy).getSpec().getIngress())
                .flatMap(rule -> rule.getFrom())
                .map(source -> source.getPodSelector().getMatchLabels().get(COMPONENT))
                .contains("apply");
        assertThatThrownBy(() -> Chart.renderWith(bucket)).hasMessageContaining("adminGateway.enabled=true");
    }

    @Test
    void backupJobReachesTheDatabasesAndTheDrives() {
        String place = "backup.to=https://s3.example.com/backups";
        List<HasMetadata> objects = Chart.objects(
                Chart.renderWith(place, "backup.existingSecret=keys", "tls.trustedAuthorities=authorities"));
        CronJob job = named(objects, CronJob.class, "anvil-backup");
        assertThat(StrictObject.unknownFields(job)).isEmpty();
        Container container = job.getSpec()
                .getJobTemplate()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst();
        assertThat(container.getArgs()).containsExactly("backup", "create", "--keep", "7");
        assertThat(container.getEnv())
                .map(EnvVar::getName)
                .contains("GLOBAL_DATABASE_URL", "REGIONAL_DATABASE_URL", "ANVIL_SECRET_ENCRYPTION_KEY")
                .contains("ANVIL_CLUSTER_SECRET", "MEMBERSHIP_ADDRS");
        for (String service : List.of("anvil-storage", "anvil-membership")) {
            assertThat(named(objects, NetworkPolicy.class, service)
                            .getSpec()
                            .getIngress()
                            .getFirst()
                            .getFrom())
                    .map(source -> source.getPodSelector().getMatchLabels().get(COMPONENT))
                    .contains("backup");
        }
        assertThat(named(objects, NetworkPolicy.class, "anvil-postgres")
                        .getSpec()
                        .getIngress()
                        .getFirst()
                        .getFrom())
                .map(source -> source.getPodSelector().getMatchLabels().get(COMPONENT))
                .containsExactly("metadata", "backup");
        assertThatThrownBy(() -> Chart.renderWith(place)).hasMessageContaining("backup.existingSecret");
    }

    @Test
    void onlyGatewaysGetTheUrlOfRedis() {
        List<HasMetadata> objects = Chart.objects(
                Chart.renderWith("sharedCache.mode=external", "sharedCache.external.existingSecret=my-redis"));
        assertThat(pods(objects).flatMap(pod -> pod.getContainers().stream()))
                .filteredOn(container -> container.getEnv().stream()
                        .anyMatch(each -> each.getName().equals("ANVIL_SHARED_CACHE_URL")))
                .map(Container::getName)
                .containsExactly("gateway");
        assertThatThrownBy(() -> Chart.renderWith("sharedCache.mode=external"))
                .hasMessageContaining("sharedCache.external.existingSecret");
    }

    @Test
    void refusesFewerStorageNodesWithoutConfirmation() {
        cluster.hasStatefulSet("s3", "anvil-storage", 8);
        assertThatThrownBy(() -> Chart.renderWith("storage.replicas=6"))
                .hasMessageContaining("anvil-storage has 8 nodes and would get 6")
                .hasMessageContaining("drain them first");
        assertThat(Chart.renderWith("storage.replicas=9")).contains("replicas: 9");
        assertThat(Chart.renderWith("storage.replicas=6", "storage.allowScaleDown=true"))
                .contains("replicas: 6");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgresql.mode=bundled",
                "postgresql.mode=cloudnativepg",
                "postgresql.mode=external",
                "compact.enabled=true"
            })
    void neitherHelmNorArgoDeletesData(String layout) {
        List<HasMetadata> objects = Chart.objects(renderLayout(layout));
        Stream<HasMetadata> claims = objects.stream()
                .filter(object -> !object.getMetadata().getName().equals("anvil-membership"))
                .flatMap(object -> object instanceof StatefulSet set
                        ? set.getSpec().getVolumeClaimTemplates().stream()
                        : Stream.empty());
        Stream<HasMetadata> others =
                objects.stream().filter(object -> Set.of("Cluster", "Secret").contains(object.getKind()));

        assertThat(Stream.concat(claims, others))
                .hasSizeGreaterThanOrEqualTo(3)
                .allSatisfy(object -> assertThat(object.getMetadata().getAnnotations())
                        .as(object.getMetadata().getName())
                        .containsEntry("helm.sh/resource-policy", "keep")
                        .containsEntry("argocd.argoproj.io/sync-options", "Prune=false,Delete=false"));
    }

    @ParameterizedTest
    @CsvSource({
        "postgresql.mode=bundled, postgresql.mode=cloudnativepg, Changing the database",
        "postgresql.mode=cloudnativepg, postgresql.mode=external, Changing the database",
        "postgresql.mode=bundled, compact.enabled=true, compact.enabled cannot be changed",
        "compact.enabled=true, compact.enabled=false, compact.enabled cannot be changed"
    })
    void refusesValuesThatStartAnEmptyCatalogue(String before, String after, String advice) {
        List<HasMetadata> installed = Chart.objects(Chart.renderWith(before));
        cluster.has("s3", named(installed, ConfigMap.class, "anvil-catalogue"));

        assertThat(Chart.renderWith(before)).isNotEmpty();
        assertThatThrownBy(() -> renderLayout(after)).hasMessageContaining(advice);
    }

    @Test
    void refusesARemovedZoneWithoutConfirmation() {
        cluster.hasStatefulSet("s3", "anvil-storage-a", 2);
        cluster.hasStatefulSet("s3", "anvil-storage-b", 2);
        String[] onlyOne = {"storage.zones[0].name=a", "storage.zones[0].replicas=4"};
        assertThatThrownBy(() -> Chart.renderWith(onlyOne))
                .hasMessageContaining("anvil-storage-b has 2 nodes and would get 0");
        assertThatThrownBy(() -> Chart.renderWith("storage.replicas=6"))
                .hasMessageContaining("anvil-storage-a has 2 nodes and would get 0");
    }

    @Test
    void memoryOfStorageNodesGrowsWithTheirDrivesUnlessItIsGiven() {
        assertThat(Chart.renderWith("storage.drives.count=6", "storage.drives.size=20Ti"))
                .contains("memory: 3Gi");
        assertThat(Chart.renderWith("storage.resources.limits.memory=7Gi")).contains("memory: 7Gi");
    }

    /** 4+2 on six nodes, 8+4 on twelve, and two shards of 4+2 on each of three nodes. */
    @ParameterizedTest
    @CsvSource({"6, 1, 2", "12, 1, 4", "3, 2, 1", "4, 1, 2"})
    void limitsUnavailableStorageNodes(int nodes, int drives, int bearable) {
        String[] settings = {"storage.replicas=" + nodes, "storage.drives.count=" + drives, ""};
        settings[2] = "storage.disruptionBudget.maxUnavailable=" + bearable;
        assertThat(Chart.renderWith(settings)).contains("maxUnavailable: " + bearable);
        settings[2] = "storage.disruptionBudget.maxUnavailable=" + (bearable + 1);
        assertThatThrownBy(() -> Chart.renderWith(settings))
                .hasMessageContaining("tolerate the loss of only " + bearable);
    }

    @Test
    void upgradeKeepsTheNumberOfPodsOfTheAutoscaler() {
        cluster.hasDeployment("s3", "anvil-gateway", 7);
        assertThat(gateways("gateway.autoscaling.enabled=true")).isEqualTo(7);
        assertThat(gateways("gateway.replicas=3")).isEqualTo(3);
    }

    /** Two processors and 4 GiB, half of the size that the guide recommends for minikube. */
    @Test
    void smallValuesFitASmallMachine() {
        List<HasMetadata> objects =
                Chart.objects(Chart.render(DeployFolder.chart().resolve("values-small.yaml")));
        assertThat(requested(objects, "cpu")).isLessThan(2);
        assertThat(requested(objects, "memory")).isLessThan(4L << 30);
    }

    @Test
    void keepsExistingSecrets() {
        cluster.hasSecret("s3", "anvil-secrets", "cluster-secret", "dGhlIHNlY3JldCBvZiB0aGUgZmlyc3QgaW5zdGFsbA==");
        Secret secret = Chart.objects(Chart.renderWith("secrets.clusterSecret=")).stream()
                .filter(Secret.class::isInstance)
                .map(Secret.class::cast)
                .filter(each -> each.getMetadata().getName().equals("anvil-secrets"))
                .findFirst()
                .orElseThrow();
        assertThat(secret.getData()).containsEntry("cluster-secret", "dGhlIHNlY3JldCBvZiB0aGUgZmlyc3QgaW5zdGFsbA==");
    }

    /** With another key the client secrets in the database could not be decrypted. */
    @Test
    void doesNotReplaceExistingSecrets() {
        cluster.hasSecret("s3", "anvil-secrets", "encryption-key", "b2xk");
        assertThatThrownBy(() -> Chart.renderWith("secrets.encryptionKey=" + "ab".repeat(32)))
                .hasMessageContaining("with another encryption-key")
                .hasMessageContaining("secrets.existing");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nonsense=1",
                "region=Not_A_Region",
                "storage.replicas=0",
                "postgresql.mode=mysql",
                "secrets.encryptionKey=abc",
                "gateway.service.type=Magic"
            })
    void invalidAndUnknownValuesAreRefused(String setting) {
        assertThatThrownBy(() -> Chart.renderWith(setting)).hasMessageContaining("schema");
    }

    @Test
    void dashboardsHaveTheLabelOfGrafanasSidecar() throws IOException {
        List<ConfigMap> dashboards = Chart.objects(Chart.renderWith("monitoring.dashboards.enabled=true")).stream()
                .filter(ConfigMap.class::isInstance)
                .map(ConfigMap.class::cast)
                .filter(map -> map.getMetadata().getLabels().containsKey("grafana_dashboard"))
                .toList();
        assertThat(dashboards).hasSizeGreaterThanOrEqualTo(5);
        for (ConfigMap map : dashboards) {
            for (String dashboard : map.getData().values()) {
                assertThat(YAML.readTree(dashboard).path("panels")).isNotEmpty();
            }
        }
    }

    /** With a default registry a third party could publish images under this name. */
    @Test
    void imagesComeFromTheConfiguredRegistry() {
        assertThatThrownBy(() -> Chart.renderWith("image.registry="))
                .hasMessageContaining("image.registry is empty")
                .hasMessageContaining("deploy/images/build");
    }

    @Test
    void externalDatabasesRequireUrls() {
        assertThatThrownBy(() -> Chart.renderWith("postgresql.mode=external"))
                .hasMessageContaining("postgresql.external.globalUrl");
    }

    /** According to the specification a gateway accepts the older of two such routes and refuses the other one. */
    @Test
    void routesHaveDistinctNames() {
        String refusal = "only one kind of route per host name";
        assertThatThrownBy(() -> routes("grpcHostnames[0]=s3.example.com")).hasMessageContaining(refusal);
        assertThatThrownBy(() -> routes("grpcHostnames[0]=s3.example.com", "hostnames[0]=s3.example.com"))
                .hasMessageContaining(refusal);
        assertThat(routes("grpcHostnames[0]=grpc.example.com", "hostnames[0]=s3.example.com"))
                .contains("kind: HTTPRoute", "kind: GRPCRoute");
    }

    @Test
    void routesRequireAGateway() {
        assertThatThrownBy(() -> Chart.renderWith("gatewayApi.enabled=true"))
                .hasMessageContaining("gatewayApi.parentRefs");
    }

    @Test
    void everyValueIsDocumented() throws IOException {
        JsonNode values =
                YAML.readTree(DeployFolder.chart().resolve("values.yaml").toFile());
        JsonNode schema =
                YAML.readTree(DeployFolder.chart().resolve("values.schema.json").toFile());
        Set<String> undocumented = new TreeSet<>();
        findUndocumented("", values, schema, undocumented);
        schema.path("definitions")
                .properties()
                .forEach(shared -> findUndocumented(shared.getKey(), YAML.nullNode(), shared.getValue(), undocumented));
        assertThat(undocumented).isEmpty();
    }

    private static String renderLayout(String layout) {
        return layout.endsWith("external")
                ? Chart.renderWith(layout, GLOBAL_URL, REGIONAL_URL)
                : Chart.renderWith(layout);
    }

    private static int gateways(String setting) {
        return named(Chart.objects(Chart.renderWith(setting)), Deployment.class, "anvil-gateway")
                .getSpec()
                .getReplicas();
    }

    private static <T extends HasMetadata> T named(List<HasMetadata> objects, Class<T> kind, String name) {
        return objects.stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .filter(each -> each.getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the variables whose values are not in Secrets. */
    private static Map<String, String> environment(List<HasMetadata> objects, String deployment) {
        PodSpec pod = named(objects, Deployment.class, deployment)
                .getSpec()
                .getTemplate()
                .getSpec();
        return pod.getContainers().getFirst().getEnv().stream()
                .filter(variable -> variable.getValue() != null)
                .collect(Collectors.toMap(EnvVar::getName, EnvVar::getValue));
    }

    private static String routes(String... names) {
        return Chart.renderWith(
                Stream.concat(Stream.of("enabled=true", "parentRefs[0].name=public"), Arrays.stream(names))
                        .map("gatewayApi."::concat)
                        .toArray(String[]::new));
    }

    private static void findUndocumented(String path, JsonNode value, JsonNode schema, Set<String> undocumented) {
        if (!schema.has("$ref") && schema.path("description").asText().length() < 10) {
            undocumented.add(path);
        }
        if (value.isObject() && schema.has("properties")) {
            value.properties()
                    .forEach(entry -> findUndocumented(
                            path + "." + entry.getKey(),
                            entry.getValue(),
                            schema.path("properties").path(entry.getKey()),
                            undocumented));
        }
    }

    private static double requested(List<HasMetadata> objects, String resource) {
        return objects.stream()
                .mapToDouble(object -> switch (object) {
                    case Deployment deployment ->
                        deployment.getSpec().getReplicas()
                                * requested(deployment.getSpec().getTemplate().getSpec(), resource);
                    case StatefulSet set ->
                        set.getSpec().getReplicas()
                                * requested(set.getSpec().getTemplate().getSpec(), resource);
                    default -> 0;
                })
                .sum();
    }

    private static double requested(PodSpec pod, String resource) {
        return pod.getContainers().stream()
                .map(container -> container.getResources().getRequests().get(resource))
                .mapToDouble(quantity -> quantity.getNumericalAmount().doubleValue())
                .sum();
    }

    private static Stream<PodSpec> pods(List<HasMetadata> objects) {
        return objects.stream().flatMap(object -> switch (object) {
            case Deployment deployment ->
                Stream.of(deployment.getSpec().getTemplate().getSpec());
            case StatefulSet set -> Stream.of(set.getSpec().getTemplate().getSpec());
            case Pod pod -> Stream.of(pod.getSpec());
            default -> Stream.empty();
        });
    }

    private static String id(HasMetadata object) {
        return object.getKind() + "/" + object.getMetadata().getName();
    }
}
