package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Follows docs/operations/alerts.md, with a server in the place of ntfy. */
@RunsIn(Level.OPERATIONS)
class AlertsIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String DELETION = "objects in photos were deleted or overwritten";

    private final List<String> received = new CopyOnWriteArrayList<>();
    private volatile int status = 403;

    @TempDir
    private Path folder;

    @Test
    void theOperatorIsToldOfProblemsAndOfTheirEnd() throws IOException {
        HttpServer ntfy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        ntfy.createContext("/", this::receive);
        ntfy.start();
        try (Instance up = Instance.up(folder.resolve("data"), Map.of(), "--buckets", "photos")) {
            addReceiver(up, "http://127.0.0.1:" + ntfy.getAddress().getPort() + "/topic --format ntfy --delay 0s");
            String alert = overwriteManyObjects(up);
            interruptTheCatalogue(up);
            String undo = alert.split("`anvil ", 2)[1].split("`", 2)[0];
            assertThat(undo).startsWith("undo photos --by ");
            up.anvil((undo + " --yes").split(" ")).succeeded();
            awaitMessage("Over: [0-9]+ " + DELETION);
            assertThat(received)
                    .filteredOn(message -> message.contains("To undo it"))
                    .hasSize(1);
            run(up, "anvil alerts remove phone").succeeded();
            assertThat(run(up, "anvil alerts test").output()).contains("there is no receiver");
            awaitMessage("The receiver phone was removed or changed");
        } finally {
            ntfy.stop(0);
        }
    }

    private void addReceiver(Instance up, String address) throws IOException {
        String[] add = arguments(
                documented("anvil alerts add phone https://ntfy.sh/TOPIC").replace("https://ntfy.sh/TOPIC", address));
        assertThat(up.anvil(add).output()).contains("phone has not accepted the test", "403");
        assertThat(run(up, "anvil alerts list").succeeded().output()).doesNotContain("phone");
        status = 200;
        up.anvil(add).succeeded();
        run(up, "anvil alerts test").succeeded();
        assertThat(received)
                .filteredOn(message -> message.startsWith("This is a test"))
                .hasSize(2);
    }

    /** Returns the paragraph about the deletion, which the receiver refuses at first. */
    private String overwriteManyObjects(Instance up) throws IOException {
        status = 503;
        try (S3Client s3 = up.client()) {
            IntStream.range(0, 300)
                    .forEach(i -> s3.putObject(put -> put.bucket("photos").key("k" + i % 150), RequestBody.empty()));
        }
        await().atMost(LIMIT).until(() -> up.log().contains("An alert cannot be sent"));
        status = 200;
        awaitMessage(DELETION);
        Tool.Outcome check = run(up, "anvil status --check");
        assertThat(check.status()).isEqualTo(3);
        assertThat(check.output()).contains(DELETION);
        run(up, "anvil alerts mute mass-deletion --for 1d").succeeded();
        assertThat(run(up, "anvil alerts show").output()).containsPattern("notice +mass-deletion");
        run(up, "anvil alerts unmute mass-deletion").succeeded();
        return received.stream()
                .flatMap(String::lines)
                .filter(line -> line.contains("To undo it"))
                .findFirst()
                .orElseThrow();
    }

    private void interruptTheCatalogue(Instance up) throws IOException {
        String pid = Files.readAllLines(up.data().resolve("postgres/data/postmaster.pid"))
                .getFirst();
        signalWithChildren("STOP", pid);
        try {
            awaitMessage("Requests are refused");
        } finally {
            signalWithChildren("CONT", pid);
        }
        awaitMessage("Over: Requests are refused");
    }

    private void signalWithChildren(String signal, String pid) {
        Tool tool = new Tool(folder, Map.of());
        tool.run("kill", "-" + signal, pid).succeeded();
        // A session may end in the meantime.
        ProcessHandle.of(Long.parseLong(pid))
                .orElseThrow()
                .children()
                .forEach(child -> tool.run("kill", "-" + signal, String.valueOf(child.pid())));
    }

    private void awaitMessage(String pattern) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(received.toString()).containsPattern(pattern));
    }

    private static Tool.Outcome run(Instance up, String command) {
        return up.anvil(arguments(documented(command)));
    }

    private static String documented(String command) {
        return Document.read("docs/operations/alerts.md").command(command);
    }

    private static String[] arguments(String command) {
        return command.substring("anvil ".length()).split(" ", -1);
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            int answer = status;
            if (answer == 200) {
                received.add(body);
            }
            exchange.sendResponseHeaders(answer, -1);
        }
    }
}
