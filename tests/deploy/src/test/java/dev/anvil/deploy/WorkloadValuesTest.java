package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.testkit.Document;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The values that a platform team expects of every workload, and those that the chart must refuse. */
@RunsIn(Level.CI)
@SuppressWarnings("NullAway.Init") // The cluster is started before all tests.
class WorkloadValuesTest {
    private static final List<String> ALL_WORKLOADS = List.of(
            "adminGateway.enabled=true",
            "console.enabled=true",
            "sharedCache.mode=bundled",
            "sharedCache.bundled.password=secret",
            "backup.to=https://s3.example.com/backups",
            "backup.existingSecret=keys",
            "apply.existingConfigMap=buckets");

    private static final List<String> USUAL_VALUES = List.of(
            "podAnnotations.note=given",
            "podLabels.team=given",
            "priorityClassName=given",
            "nodeSelector.pool=given",
            "tolerations[0].key=given",
            "affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey=given",
            "topologySpreadConstraints[0].topologyKey=given",
            "extraVolumes[0].name=given",
            "extraVolumeMounts[0].name=given");

    private static FakeKubernetes cluster;

    @BeforeAll
    static void start() {
        cluster = FakeKubernetes.start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({
        "gateway, anvil-gateway",
        "adminGateway, anvil-admin",
        "metadata, anvil-metadata",
        "membership, anvil-membership",
        "storage, anvil-storage",
        "gcWorker, anvil-gc-worker",
        "console, anvil-console",
        "postgresql.bundled, anvil-postgres",
        "sharedCache.bundled, anvil-redis",
        "backup, anvil-backup",
        "apply, anvil-apply",
        "test, anvil-test",
        "compact, anvil"
    })
    void valuesOfAWorkloadReachOnlyItsPods(String section, String name, @TempDir Path copy) throws IOException {
        Stream<String> own = Stream.concat(USUAL_VALUES.stream(), Stream.of("extraEnv[0].name=GIVEN"));
        Stream<String> layout = section.equals("compact") ? Stream.of("compact.enabled=true") : ALL_WORKLOADS.stream();
        Map<String, PodTemplateSpec> pods = pods(Chart.renderWithHooks(
                copy, Stream.concat(layout, own.map((section + ".")::concat)).toArray(String[]::new)));

        PodTemplateSpec pod = Objects.requireNonNull(pods.remove(name), name);
        hasUsualValues(pod);
        assertThat(container(pod).getEnv()).extracting(EnvVar::getName).contains("GIVEN");
        assertThat(pods.toString()).doesNotContainIgnoringCase("given");
    }

    @Test
    void valuesOfAllPodsReachEveryPod(@TempDir Path copy) throws IOException {
        String[] settings = Stream.concat(
                        ALL_WORKLOADS.stream(), USUAL_VALUES.stream().map("pods."::concat))
                .toArray(String[]::new);
        assertThat(pods(Chart.renderWithHooks(copy, settings)).values())
                .hasSize(12)
                .allSatisfy(WorkloadValuesTest::hasUsualValues);
    }

    private static void hasUsualValues(PodTemplateSpec pod) {
        PodSpec spec = pod.getSpec();
        assertThat(pod.getMetadata().getAnnotations()).containsEntry("note", "given");
        assertThat(pod.getMetadata().getLabels()).containsEntry("team", "given");
        assertThat(spec.getPriorityClassName()).isEqualTo("given");
        assertThat(spec.getNodeSelector()).containsEntry("pool", "given");
        assertThat(spec.getTolerations()).hasSize(1);
        assertThat(spec.getAffinity().getPodAffinity()).isNotNull();
        assertThat(spec.getTopologySpreadConstraints()).singleElement().satisfies(constraint -> {
            assertThat(constraint.getTopologyKey()).isEqualTo("given");
            assertThat(pod.getMetadata().getLabels())
                    .containsAllEntriesOf(constraint.getLabelSelector().getMatchLabels());
        });
        assertThat(spec.getVolumes().getLast().getName()).isEqualTo("given");
        assertThat(container(pod).getVolumeMounts().getLast().getName()).isEqualTo("given");
    }

    @Test
    void givenSchedulingKeepsStorageNodesApartAndInTheirZones() {
        Map<String, PodTemplateSpec> pods = pods(Chart.renderWith(
                "storage.separateMachines=true",
                "storage.zones[0].name=a",
                "storage.zones[0].replicas=6",
                "storage.nodeSelector.pool=disks",
                "storage.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey=rack"));
        assertThat(pods).hasEntrySatisfying("anvil-storage-a", pod -> {
            assertThat(pod.getSpec().getNodeSelector())
                    .isEqualTo(Map.of("pool", "disks", "topology.kubernetes.io/zone", "a"));
            assertThat(pod.getSpec()
                            .getAffinity()
                            .getPodAntiAffinity()
                            .getRequiredDuringSchedulingIgnoredDuringExecution())
                    .extracting(term -> term.getTopologyKey())
                    .containsExactly("rack", "kubernetes.io/hostname");
        });
    }

    @Test
    void aGroupOfStorageNodesHasItsOwnDisksAndRestartsNoOtherPod() {
        Map<String, PodTemplateSpec> before = pods(Chart.renderWith("storage.nodeSelector.disks=local"));
        Map<String, PodTemplateSpec> after = pods(Chart.renderWith(
                "storage.nodeSelector.disks=local",
                "storage.groups[0].name=large",
                "storage.groups[0].replicas=3",
                "storage.groups[0].drives.count=2",
                "storage.groups[0].drives.size=8Ti",
                "storage.groups[0].nodeSelector.pool=large"));

        assertThat(after).containsAllEntriesOf(before).hasEntrySatisfying("anvil-storage-large", pod -> {
            assertThat(pod.getSpec().getNodeSelector()).isEqualTo(Map.of("disks", "local", "pool", "large"));
            assertThat(container(pod).getVolumeMounts())
                    .extracting(mount -> mount.getMountPath())
                    .contains("/drives/1", "/drives/2");
        });
    }

    @ParameterizedTest
    @CsvSource({
        "gateway.replicas=9, anvil-gateway",
        "metadata.replicas=9, anvil-metadata",
        "metadata.autoscaling.enabled=true, anvil-metadata",
        "membership.replicas=5, anvil-membership",
        "membership.replicas=1, anvil-membership",
        "storage.replicas=9, anvil-storage",
        "gcWorker.replicas=9, anvil-gc-worker"
    })
    void scalingAServiceRestartsNoOther(String scaling, String scaled) {
        for (String database : List.of("postgresql.mode=bundled", "postgresql.mode=cloudnativepg")) {
            String before = Chart.renderWith(database);
            String after = Chart.renderWith(database, scaling);
            Map<String, PodTemplateSpec> others = pods(before);
            assertThat(others.remove(scaled)).isNotNull();
            assertThat(pods(after)).containsAllEntriesOf(others);
            assertThat(operated(after)).isEqualTo(operated(before));
        }
    }

    @Test
    void furtherMembershipPodsRestartNone() {
        assertThat(pods(Chart.renderWith("membership.replicas=5")))
                .isEqualTo(pods(Chart.renderWith("membership.replicas=3")));
    }

    @ParameterizedTest
    @CsvSource({"compact.enabled=true, compact.maintenance=true", "gateway.adminApi=true, metadata.replicas=0"})
    void aStoppedStoreHasNoJobThatWouldWaitForIt(String layout, String stop, @TempDir Path copies) throws IOException {
        String manifest = "apply.existingConfigMap=mine";
        assertThat(Chart.renderWithHooks(copies.resolve("running"), layout, manifest))
                .contains("kind: Job");
        assertThat(Chart.renderWithHooks(copies.resolve("stopped"), layout, manifest, stop))
                .doesNotContain("kind: Job");
    }

    @ParameterizedTest
    @CsvSource({
        "compact.enabled=true, storage.drives.size=2Ti, storage.drives.size does not apply with compact.enabled",
        "compact.enabled=true, gateway.replicas=3, 'or set it back to 2'",
        "compact.enabled=true, console.podLabels.a=b, console.podLabels.a does not apply",
        "compact.enabled=false, compact.drives.size=2Ti, without compact.enabled=true",
        "gateway.autoscaling.enabled=true, gateway.replicas=3, which has min and max",
        "postgresql.mode=bundled, postgresql.external.globalUrl=postgres://db, without postgresql.mode=external",
        "postgresql.mode=bundled, postgresql.cloudnativepg.instances=5, without postgresql.mode=cloudnativepg",
        "secrets.existing=mine, secrets.jwtSecret=0123456789abcdef0123456789abcdef, with secrets.existing",
        "ingress.enabled=false, ingress.tlsSecret=mine, without ingress.enabled=true",
        "console.enabled=false, console.replicas=3, without console.enabled=true",
        "gateway.autoscaling.enabled=false, gateway.autoscaling.max=3, without gateway.autoscaling.enabled=true",
        "apply.prune=true, apply.prune=true, without apply.manifest",
        "membership.replicas=3, membership.disruptionBudget.maxUnavailable=3, all 3 pods could be evicted",
        "gateway.autoscaling.enabled=true, gateway.disruptionBudget.maxUnavailable=2, all 2 pods could be evicted",
        "compact.enabled=true, pods.extraVolumes[0].name=data, a volume of its own with the name data",
        "backup.keep=3, backup.keep=3, there would be no backups",
        "metadata.replicas=15, metadata.poolSize=16, raise postgresql.maxConnections"
    })
    void valuesThatWouldNotWorkAreRefused(String one, String other, String reason) {
        assertThatThrownBy(() -> Chart.renderWith(one, other)).hasMessageContaining(reason);
    }

    @Test
    void digestsPinAllImagesOrNone() {
        String digest = "sha256:" + "ab".repeat(32);
        assertThat(Chart.renderWith("compact.enabled=true", "image.digests.anvil=" + digest))
                .contains("registry.example.com/anvil:0.1.0@" + digest);
        assertThatThrownBy(() -> Chart.renderWith("image.digests.gateway-service=" + digest))
                .hasMessageContaining("image.digests has no entry for");
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3.example.com", "*.s3.example.com"})
    void ingressServesBucketNamesInTheHost(String host) {
        String rendered = Chart.renderWith(
                "ingress.enabled=true",
                "ingress.host=" + host,
                "ingress.tlsSecret=tls",
                "gateway.s3Domain=s3.example.com");
        assertThat(Chart.objects(rendered))
                .filteredOn(Ingress.class::isInstance)
                .map(ingress -> ((Ingress) ingress).getSpec())
                .singleElement()
                .satisfies(ingress -> assertThat(ingress.getRules())
                        .extracting(IngressRule::getHost)
                        .containsExactlyInAnyOrder("s3.example.com", "*.s3.example.com")
                        .isEqualTo(ingress.getTls().getFirst().getHosts()));
    }

    @Test
    void exampleOfTheReadmeRenders(@TempDir Path folder) throws IOException {
        String example =
                Document.read("deploy/helm/anvil/README.md").code("yaml").getFirst();
        Path values = Files.writeString(folder.resolve("values.yaml"), example + "\nimage: { registry: localhost }");
        assertThat(Chart.objects(Chart.render(values))).anyMatch(CronJob.class::isInstance);
    }

    private static Container container(PodTemplateSpec pod) {
        return pod.getSpec().getContainers().getFirst();
    }

    private static List<HasMetadata> operated(String rendered) {
        return Chart.objects(rendered).stream()
                .filter(GenericKubernetesResource.class::isInstance)
                .toList();
    }

    /** Returns the pod of each workload by the name of the workload. */
    private static Map<String, PodTemplateSpec> pods(String rendered) {
        Map<String, PodTemplateSpec> pods = new HashMap<>();
        for (HasMetadata object : Chart.objects(rendered)) {
            PodTemplateSpec pod = switch (object) {
                case Deployment deployment -> deployment.getSpec().getTemplate();
                case StatefulSet set -> set.getSpec().getTemplate();
                case Job job -> job.getSpec().getTemplate();
                case CronJob job -> job.getSpec().getJobTemplate().getSpec().getTemplate();
                case Pod single -> new PodTemplateSpec(single.getMetadata(), single.getSpec());
                default -> null;
            };
            if (pod != null) {
                assertThat(StrictObject.unknownFields(object)).isEmpty();
                pods.put(object.getMetadata().getName(), pod);
            }
        }
        return pods;
    }
}
