package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A namespace of a Kubernetes that runs pods. It is started by {@code tests/deploy/kubernetes}, unless
 * {@code -Danvil.kubeconfig=PATH} names a test cluster with the images of the chart and a default storage class.
 */
final class Cluster implements AutoCloseable {
    private static final int API_PORT = 50051;
    private static final String SECRETS = "anvil-secrets";
    private static final Duration COMMAND_LIMIT = Duration.ofMinutes(20);

    private final String namespace;
    private final Path kubeconfig;
    private final Optional<Process> kubernetes;
    private final KubernetesClient client;

    /** @param folder for the files of a Kubernetes on this machine */
    Cluster(Path folder, String namespace) throws IOException, InterruptedException {
        this.namespace = namespace;
        String given = System.getProperty("anvil.kubeconfig", "");
        this.kubeconfig = (given.isEmpty() ? folder.resolve("kubeconfig") : Path.of(given)).toAbsolutePath();
        this.kubernetes = given.isEmpty() ? Optional.of(startKubernetes(folder)) : Optional.empty();
        this.client = new KubernetesClientBuilder()
                .withConfig(Config.fromKubeconfig(DeployFolder.read(kubeconfig)))
                .build();
        run("kubectl create namespace anvil");
    }

    private Process startKubernetes(Path folder) throws IOException, InterruptedException {
        Path log = folder.resolve("output");
        String script = Checkout.root().resolve("tests/deploy/kubernetes").toString();
        Process process = new ProcessBuilder(script, folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        Commands.await(
                COMMAND_LIMIT, () -> DeployFolder.read(log), () -> !process.isAlive() || Files.exists(kubeconfig));
        assertThat(process.isAlive()).as(DeployFolder.read(log)).isTrue();
        return process;
    }

    /** Runs commands of the documents, which name the namespace {@code anvil}, in that of the test. */
    String run(String script) throws IOException, InterruptedException {
        return Commands.run(
                Map.of("KUBECONFIG", kubeconfig.toString()),
                "env",
                "--chdir=" + Checkout.root(),
                "timeout",
                COMMAND_LIMIT.toSeconds() + "s",
                "bash",
                "-ec",
                script.replaceAll("(-n|namespace) anvil\\b", "$1 " + namespace));
    }

    /** Starts another store, at {@code http://backups:9000/backups}. The Secret {@code backups} has its key. */
    void startStoreForBackups() throws IOException, InterruptedException {
        run("kubectl -n anvil create -f tests/deploy/src/test/resources/pods/backups.yaml");
        run("kubectl -n anvil wait --for=condition=Ready pod/backups --timeout=10m");
    }

    /** Returns the name of the backup that this output of {@code anvil backup create} reports. */
    static String backupIn(String output) {
        Matcher name = Pattern.compile("[\\d-]{10}T\\d{6}Z-[0-9a-f-]{17}").matcher(output);
        assertThat(name.find()).as(output).isTrue();
        return name.group();
    }

    void await(Duration limit, Commands.Condition condition) throws IOException, InterruptedException {
        Commands.await(limit, this::state, condition);
    }

    /** Returns the state of the namespace, for failure messages. */
    private String state() {
        StringBuilder logs = new StringBuilder();
        for (Pod pod : pods()) {
            logs.append(pod.getMetadata().getName())
                    .append(": ")
                    .append(Serialization.asYaml(pod.getStatus().getContainerStatuses()))
                    .append('\n');
        }
        return logs.toString();
    }

    List<Pod> pods() {
        return client.pods().inNamespace(namespace).list().getItems();
    }

    Pod pod(String name) {
        return client.pods().inNamespace(namespace).withName(name).get();
    }

    boolean isReady(String pod) {
        return client.pods().inNamespace(namespace).withName(pod).isReady();
    }

    String log(String pod) {
        return client.pods().inNamespace(namespace).withName(pod).getLog();
    }

    void create(String yaml) {
        client.resource(yaml).inNamespace(namespace).create();
    }

    /** Kills the pod without a signal for a regular shutdown. */
    void kill(String pod) {
        client.pods().inNamespace(namespace).withName(pod).withGracePeriod(0).delete();
    }

    /** Runs the command of this checkout as an administrator of the suite. */
    String anvil(String... arguments) throws IOException, InterruptedException {
        try (LocalPortForward port = client.services()
                .inNamespace(namespace)
                .withName("anvil-gateway")
                .portForward(API_PORT)) {
            List<String> command = new ArrayList<>();
            command.add(DeployFolder.root().resolve("../anvil").normalize().toString());
            command.addAll(Arrays.asList(arguments));
            command.addAll(List.of("--endpoint", "127.0.0.1:" + port.getLocalPort()));
            return Commands.run(
                    Map.of(
                            "AWS_ACCESS_KEY_ID", secret("admin-client-id"),
                            "AWS_SECRET_ACCESS_KEY", secret("admin-client-secret")),
                    command.toArray(String[]::new));
        }
    }

    private String secret(String key) {
        String encoded = client.secrets()
                .inNamespace(namespace)
                .withName(SECRETS)
                .get()
                .getData()
                .get(key);
        return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws InterruptedException {
        try (client) {
            client.namespaces().withName(namespace).delete();
        } finally {
            if (kubernetes.isPresent()) {
                kubernetes.get().destroy();
                kubernetes.get().waitFor();
            }
        }
    }
}
