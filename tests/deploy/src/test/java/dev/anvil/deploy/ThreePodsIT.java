package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the compact mode of the chart with the commands of kubernetes.md and the values of apply.md. Requires helm and
 * kubectl. {@code -Danvil.kubeconfig=PATH} names a test cluster with the image {@code localhost/anvil} and a default
 * storage class. The test uses the namespace {@code anvil-it-three} exclusively.
 */
@RunsIn(Level.BY_HAND)
class ThreePodsIT {
    private static final Path KUBECONFIG = Path.of(System.getProperty("anvil.kubeconfig", ""));
    private static final String NAMESPACE = "anvil-it-three";
    private static final String SHOP_SECRET = "abcdefghijklmnopqrst".repeat(2);
    private static final Duration LIMIT = Duration.ofMinutes(15);

    /** Prints an object that is large enough to be stored in shards. */
    private static final String CONTENT = "seq 300000";

    /** Sends a request as the user of the manifest, and repeats it during a failover. */
    private static final String CURL = "curl -fsS --connect-timeout 5 --retry 6 --retry-all-errors"
            + " --aws-sigv4 aws:amz:us-east-1:s3 -H x-amz-content-sha256:UNSIGNED-PAYLOAD --user shop-key:"
            + SHOP_SECRET + " http://anvil-gateway:9000/";

    private final Cluster cluster = new Cluster(KUBECONFIG, NAMESPACE);

    @AfterEach
    void deleteNamespace() {
        cluster.deleteNamespace();
        cluster.close();
    }

    @Test
    void objectsSurviveTheLossOfThePrimaryAndAnUpgrade(@TempDir Path folder) throws Exception {
        Document apply = Document.read("docs/operations/apply.md").section("## In Kubernetes");
        String manifest = apply.code("yaml").getFirst();
        Path values = Files.writeString(folder.resolve("values.yaml"), manifest);
        run(apply.script("kubectl create namespace"));
        run(Document.read("docs/operations/kubernetes.md")
                .script("helm install")
                .replace("=localhost", "=localhost,compact.separateMachines=false")
                .replace("--create-namespace", "--create-namespace --timeout 15m --values " + values));
        awaitAllNodes();
        put("invoices/before");

        assertThat(inPod("anvil status")).contains("on the primary anvil-0");
        // Stopped processes cannot hand the catalogue over before they are killed.
        run("kubectl -n anvil exec anvil-0 -- bash -c 'kill -STOP -1'; kubectl -n anvil delete pod anvil-0 --now");
        put("invoices/after");
        assertReadable("invoices/before");
        awaitAllNodes();

        // The format of the logs changes every pod, so the Job runs while one is replaced.
        Files.writeString(values, manifest.replace("[invoices]", "[invoices, orders]"));
        run("helm -n anvil upgrade anvil deploy/helm/anvil --reuse-values --timeout 15m --values " + values
                + " --set logFormat=ecs,apply.manifest.buckets.orders.quota=1GiB");
        assertThat(run("kubectl -n anvil logs job/anvil-apply"))
                .contains("orders")
                .doesNotContain(SHOP_SECRET);
        run("kubectl -n anvil rollout status statefulset/anvil");
        put("orders/first");
        assertReadable("invoices/before");
        assertReadable("invoices/after");
        awaitAllNodes();
    }

    private void awaitAllNodes() throws IOException, InterruptedException {
        run("kubectl -n anvil rollout status statefulset/anvil");
        cluster.await(LIMIT, () -> {
            String status = inPod("anvil status || true");
            return status.contains(", 2 synchronous copies") && status.contains("3 up");
        });
    }

    private static void put(String object) throws IOException, InterruptedException {
        inPod(CONTENT + " > /tmp/put && " + CURL + object + " --upload-file /tmp/put");
    }

    private static void assertReadable(String object) throws IOException, InterruptedException {
        inPod(CURL + object + " --output /tmp/got && test \"$(cat /tmp/got)\" = \"$(" + CONTENT + ")\"");
    }

    private static String inPod(String script) throws IOException, InterruptedException {
        return run("kubectl -n anvil exec anvil-1 -- sh -c '" + script + "'");
    }

    /** Runs commands that name the namespace {@code anvil} in that of the test. */
    private static String run(String script) throws IOException, InterruptedException {
        return Commands.run(
                Map.of("KUBECONFIG", KUBECONFIG.toAbsolutePath().toString(), "SHOP_SECRET", SHOP_SECRET),
                "env",
                "--chdir=" + Checkout.root(),
                "timeout",
                LIMIT.toSeconds() + "s",
                "bash",
                "-ec",
                script.replaceAll("(-n|namespace) anvil\\b", "$1 " + NAMESPACE));
    }
}
