package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Health and metrics of a node are on the same port for all combinations of roles. */
@RunsIn(Level.CI)
class NodeWithoutGatewayIT {
    private static final int TERMINATED = 143;
    private static final String[] DRIVES_AND_MEMBER = {"--roles", "storage,membership", "--drives", "2"};

    @TempDir
    private Path folder;

    @Test
    void onePortServesHealthAndMetricsOfAllServices() throws Exception {
        try (Instance up = Instance.up(folder.resolve("a"), Map.of(), DRIVES_AND_MEMBER)) {
            assertThat(body(up, "health")).contains("\"services\":", "\"storage-node\":\"UP\"");
            assertThat(body(up, "health/readiness")).contains("\"storage-node\":\"UP\"");
            for (String path : new String[] {"health/liveness", "health/startup", "info"}) {
                assertThat(answer(up, path).statusCode()).as(path).isEqualTo(200);
            }
            String metrics = body(up, "prometheus");
            assertThat(metrics)
                    .contains("anvil_cluster_peers{service=\"membership\",state=\"up\"} 1.0")
                    .containsPattern("anvil_storage_drive_shards\\{[^}]*service=\"storage-node\"");
            assertThat(Stream.of(metrics.split("\n")).filter(line -> line.startsWith("jvm_info{")))
                    .hasSize(1);
            assertThat(up.output()).contains(up.value("ANVIL_MANAGEMENT") + "/actuator/health");
        }
    }

    @Test
    void signalStopsAStartThatWaitsForAnotherNode() {
        Path data = folder.resolve("b");
        List<String> command = new ArrayList<>(List.of(Checkout.anvil(), "up", "--data", data.toString()));
        command.addAll(Instance.withFreePorts("127.0.0.1", "--roles", "worker,membership"));
        try (Instance up = Instance.launch(command, data, Map.of("METADATA_ADDRS", "127.0.0.1:" + FreePorts.one()))) {
            up.process().awaitOutput("the metadata service at");

            up.signal("TERM");

            assertThat(up.process().exitCode()).isEqualTo(TERMINATED);
            assertThat(up.output()).contains("anvil stopped");
            assertThat(new DataFolder(data).env()).doesNotExist();
        }
    }

    private static String body(Instance up, String path) throws Exception {
        return answer(up, path).body();
    }

    private static HttpResponse<String> answer(Instance up, String path) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(
                    HttpRequest.newBuilder(URI.create(up.value("ANVIL_MANAGEMENT") + "/actuator/" + path))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }
}
