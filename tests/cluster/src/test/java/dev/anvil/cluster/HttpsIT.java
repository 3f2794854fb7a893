package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.testkit.Document;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.Pebble;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Suite;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/operations/https.md on machines with the default ports. */
@RunsIn(Level.OPERATIONS)
class HttpsIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String CONTENT = "sent with TLS";
    private static final int AUTHORITY = 3;

    /** Tests have no console by default; the empty value gives it its default address. */
    private static final Map<String, String> WITH_CONSOLE = Map.of("CONSOLE_BIND_ADDR", "");

    @TempDir
    private Path folder;

    @BeforeEach
    void requireNamespaces() {
        Namespaces.obstacle().ifPresent(reason -> Assumptions.abort(reason));
    }

    @Test
    void allPortsServeTheFilesAndFollowTheirRenewal() throws Exception {
        TestCertificate files = TestCertificate.make(folder.resolve("tls"));
        TestCertificate renewed = TestCertificate.make(folder.resolve("renewed"));
        try (Namespaces network = Namespaces.of(1);
                ClusterNode node = node(network, 0, WITH_CONSOLE, documented("--tls-certificate"))) {
            node.up();
            Client client = new Client(folder, network.address(0), files.both());
            String link = share(node);
            assertThat(link).startsWith("https://localhost:9000/");
            assertThat(client.get(link)).isEqualTo(CONTENT);
            for (int port : List.of(9000, 9001, 50_051)) {
                assertThat(client.request("http://localhost:" + port + "/ready").status())
                        .isNotZero();
            }
            for (String url : List.of(link, "https://localhost:50051/ready", "https://localhost:9001/sign-in")) {
                getDuringUnfinishedHandshakes(client, url);
            }

            Files.copy(renewed.certificate(), files.certificate(), StandardCopyOption.REPLACE_EXISTING);
            await().atMost(LIMIT)
                    .until(() -> Files.readString(node.data().resolve("anvil.log"))
                            .contains("fullchain.pem does not match the key"));
            assertThat(client.get(link)).isEqualTo(CONTENT);

            Files.copy(renewed.key(), files.key(), StandardCopyOption.REPLACE_EXISTING);
            Client later = new Client(folder, network.address(0), renewed.certificate());
            for (String url : List.of(link, "https://localhost:50051/ready", "https://localhost:9001/sign-in")) {
                await().atMost(LIMIT).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> later.get(url));
            }
            assertThat(node.run(
                                    "ls",
                                    "--endpoint",
                                    "https://127.0.0.1:50051",
                                    "--ca-file",
                                    renewed.certificate().toString())
                            .succeeded()
                            .output())
                    .contains("photos");
            assertThat(node.run("status").succeeded().output()).contains("https://localhost:9000");
            assertThat(later.signIn("https://localhost:9001", node.keys()))
                    .contains("photos", "https://localhost:9000");
        }
    }

    @Test
    void threeNodesServeOneDomainAlsoWithoutTheFirst() throws Exception {
        Assumptions.assumeTrue(Tool.isInstalled("pebble"), "pebble is not installed");
        try (Namespaces network = Namespaces.of(AUTHORITY + 1);
                Pebble pebble = Pebble.start(
                        folder,
                        network.prefix(AUTHORITY),
                        network.address(AUTHORITY),
                        new InetSocketAddress(network.address(0), 80));
                ClusterNode first = node(network, 0, Map.of(), documented("--domain"));
                ClusterNode second = node(network, 1, Map.of(), List.of());
                ClusterNode third = node(network, 2, Map.of(), List.of())) {
            first.set("ANVIL_NETWORK", network.address(0));
            first.set("ANVIL_ACME_DIRECTORY", pebble.directory().toString());
            first.set("ANVIL_ACME_CA", pebble.serverCertificate().toString());
            third.set("ANVIL_ACME_CA", pebble.serverCertificate().toString());
            first.up();
            awaitAnswer(network, 0, pebble, "https://s3.example.com/ready");
            for (String path : List.of("/ready", "/missing/key")) {
                assertThat(new Client(folder, network.address(0), pebble.root())
                                .request("--include", "--no-fail", "https://s3.example.com" + path)
                                .output())
                        .containsIgnoringCase("Strict-Transport-Security: max-age=");
            }

            // The second node does not trust the authority, so it can only have the certificate of the first.
            join(first, second);
            second.up();
            join(first, third);
            Files.delete(third.data().resolve("https/served.pem"));
            third.up();
            awaitAnswer(network, 2, pebble, "https://s3.example.com:50051/ready");
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(3))
                    .untilAsserted(
                            () -> assertThat(second.run("status").output()).contains("2 synchronous copies"));
            String link = share(second);
            assertThat(link).startsWith("https://s3.example.com/");

            first.kill();
            awaitAnswer(network, 1, pebble, link);
            awaitAnswer(network, 2, pebble, link);
        }
    }

    private static void getDuringUnfinishedHandshakes(Client client, String url) throws IOException {
        List<Socket> held = new ArrayList<>();
        try {
            for (int i = 0; i < 500; i++) {
                held.add(new Socket(client.address(), URI.create(url).getPort()));
                held.getLast().getOutputStream().write(HexFormat.of().parseHex("1603013000010020000303"));
            }
            client.get(url);
        } finally {
            for (Socket socket : held) {
                socket.close();
            }
        }
    }

    private void awaitAnswer(Namespaces network, int node, Pebble pebble, String url) {
        Client client = new Client(folder, network.address(node), pebble.root());
        await().atMost(LIMIT).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> client.get(url));
    }

    /** Returns the options of the document's command that begins with this one. */
    private List<String> documented(String option) {
        String command = Document.read("docs/operations/https.md").script("anvil up " + option);
        return List.of(find("anvil up (.*)", command)
                .replace("/etc/anvil", folder.toString())
                .split(" "));
    }

    private ClusterNode node(Namespaces network, int index, Map<String, String> variables, List<String> options) {
        ClusterNode node = new ClusterNode(
                folder.resolve("node-" + index), variables, network.address(index), network.prefix(index), options);
        // The default heap, because the small one of other tests has no room for the connections with TLS.
        node.set("ANVIL_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        return node;
    }

    private static void join(ClusterNode inviting, ClusterNode joining) {
        String invitation = inviting.run("admin", "nodes", "invite").succeeded().output();
        joining.run("join", find("anvil join (\\S+)", invitation), "--no-start").succeeded();
    }

    private String share(ClusterNode node) throws IOException {
        node.run("mb", "photos").succeeded();
        node.run("cp", Files.writeString(folder.resolve("cat"), CONTENT).toString(), "s3://photos/cat")
                .succeeded();
        return find(
                "(https?://\\S+)", node.run("share", "photos/cat").succeeded().output());
    }

    private static String find(String pattern, String text) {
        assertThat(text).containsPattern(pattern);
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /** A client on another machine, for which every name leads to one node. */
    private record Client(Path folder, String address, Path authority) {
        Tool.Outcome request(String... arguments) {
            List<String> command = new ArrayList<>(List.of("curl", "-fsSL", "--max-time", "120", "--noproxy", "*"));
            command.addAll(List.of("--connect-to", "::" + address + ":", "--cacert", authority.toString()));
            command.addAll(List.of("-b", "cookies", "-c", "cookies"));
            command.addAll(List.of(arguments));
            return new Tool(folder, Map.of()).run(command);
        }

        String get(String url) {
            return request(url).succeeded().output();
        }

        /** Returns the page of the bucket. */
        String signIn(String console, Suite.Keys keys) {
            request(
                            console + "/sign-in",
                            "-H",
                            "Origin: " + console,
                            "-d",
                            "accessKeyId=" + keys.id(),
                            "--data-urlencode",
                            "secretAccessKey=" + keys.secret())
                    .succeeded();
            return get(console + "/buckets/photos/settings/policy");
        }
    }
}
