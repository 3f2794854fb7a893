package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts the compose files with other ports. Requires docker-compose, podman with netavark and aardvark-dns, and the
 * images that {@code tests/deploy/images/build} creates.
 */
@RunsIn(Level.COMPOSE)
class ComposeIT {
    private static final Duration ONE_MACHINE = Duration.ofMinutes(3);
    /** The time for twenty containers that start at the same time. */
    private static final Duration CLUSTER = Duration.ofMinutes(6);

    /** The default number of drives per host. */
    private static final int DRIVES = 6;

    private static final String OBJECT = "kept by containers";

    /** The file is written after the first start has generated the keys, shortly after the gateway is ready. */
    private static final String AWAIT_KEYS =
            "for i in $(seq 300); do [ -e /data/anvil.env ] && break; sleep 0.2; done; cat /data/anvil.env";

    private static final Keys CLUSTER_KEYS =
            new Keys("ABCDEFGHIJKLMNOPQRST", "abcdefghijklmnopqrstabcdefghijklmnopqrst");

    private static final Map<String, String> ENVIRONMENT = Map.ofEntries(
            Map.entry("ANVIL_IMAGES", "localhost/anvil"),
            Map.entry("ANVIL_TAG", "it"),
            Map.entry("ANVIL_CLUSTER_SECRET", "these containers share this secret"),
            Map.entry("JWT_SECRET", "0123456789abcdef".repeat(4)),
            Map.entry("ANVIL_SECRET_ENCRYPTION_KEY", "00112233445566778899aabbccddeeff".repeat(2)),
            Map.entry("POSTGRES_PASSWORD", "abcdef"),
            Map.entry("REDIS_PASSWORD", "ghijkl"),
            Map.entry("ANVIL_ADMIN_CLIENT_ID", CLUSTER_KEYS.id()),
            Map.entry("ANVIL_ADMIN_CLIENT_SECRET", CLUSTER_KEYS.secret()));

    @TempDir
    static Path sockets;

    private static Process podman;

    @TempDir
    Path folder;

    private record Keys(String id, String secret) {
        static Keys in(String file) {
            return new Keys(value(file, "AWS_ACCESS_KEY_ID"), value(file, "AWS_SECRET_ACCESS_KEY"));
        }

        private static String value(String file, String name) {
            Matcher found = Pattern.compile(name + "='?([^'\\s]+)").matcher(file);
            assertThat(found.find()).as("%s in %s", name, file).isTrue();
            return found.group(1);
        }
    }

    /** The ports of a gateway on this machine. */
    private record GatewayPorts(int s3, int api) {
        static GatewayPorts free() throws IOException {
            return new GatewayPorts(Commands.freePort(), Commands.freePort());
        }
    }

    @BeforeAll
    static void startPodman() throws IOException, InterruptedException {
        Path log = sockets.resolve("podman.log");
        podman = new ProcessBuilder("podman", "system", "service", "--time=0", "unix://" + socket())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Commands.await(ONE_MACHINE, () -> DeployFolder.read(log), () -> Files.exists(socket()));
    }

    @AfterAll
    static void stopPodman() throws InterruptedException {
        podman.destroy();
        podman.waitFor();
    }

    private static Path socket() {
        return sockets.resolve("podman.sock");
    }

    @Test
    void allInOneContainerStartsAndServes() throws Exception {
        GatewayPorts ports = GatewayPorts.free();
        try (ComposeProject project = project("one", "all-in-one.yml", ports(ports), Map.of())) {
            awaitReady(project.up(), ports, ONE_MACHINE);
            Keys keys = Keys.in(project.run("exec", "-T", "anvil", "sh", "-c", AWAIT_KEYS));
            putAndGet(ports, keys, "first");
        }
    }

    @Test
    void clusterStartsServesAndScales() throws Exception {
        GatewayPorts ports = GatewayPorts.free();
        // The port of the API also serves S3.
        int adminPort = Commands.freePort();
        GatewayPorts admin = new GatewayPorts(adminPort, adminPort);
        Map<String, String> changes = new HashMap<>(ports(ports));
        changes.put("127.0.0.1:9051:", "127.0.0.1:" + adminPort + ":");
        changes.put("127.0.0.1:9001:", "127.0.0.1:" + Commands.freePort() + ":");
        try (ComposeProject project = project("cluster", "cluster.yml", changes, Map.of())) {
            awaitReady(project.up(), ports, CLUSTER);
            awaitReady(project, admin, CLUSTER);
            // The gateway is already ready with fewer drives.
            Commands.await(CLUSTER, project::logs, () -> upWith("storage", admin, CLUSTER_KEYS) == 6);
            Commands.await(CLUSTER, project::logs, () -> upWith("metadata", admin, CLUSTER_KEYS) == 2);
            assertThatThrownBy(() -> upWith("storage", ports, CLUSTER_KEYS)).hasMessageContaining("ANVIL_ADMIN_API");
            putAndGet(ports, CLUSTER_KEYS, "first");
            project.up("--scale", "gateway=4");
            assertThat(project.containers("gateway")).isEqualTo(4);
            Set<String> hosts = new HashSet<>();
            Commands.await(CLUSTER, project::logs, () -> {
                hosts.add(answeringGateway(ports));
                return hosts.size() == 4;
            });
            assertThat(anvil(ports, CLUSTER_KEYS, "cp", "s3://first/hello", "-"))
                    .contains(OBJECT);
        }
    }

    @Test
    void threeNodesServeWithoutTheFirst() throws Exception {
        int port = Commands.freePort();
        Map<String, String> changes = Map.of(
                "127.0.0.1:9000:", "127.0.0.1:" + port + ":",
                "127.0.0.1:9001:", "127.0.0.1:" + Commands.freePort() + ":");
        try (ComposeProject project = project("three", "three-nodes.yml", changes, Map.of())) {
            awaitTwoCopies(project.up());
            s3(port, "first", "--request", "PUT");
            s3(port, "first/before", "--request", "PUT", "--data", OBJECT);

            project.run("kill", "node-1");

            s3(port, "first/after", "--request", "PUT", "--data", OBJECT);
            assertThat(s3(port, "first/before")).contains(OBJECT);

            project.run("start", "node-1");
            awaitTwoCopies(project);
            project.run("stop", "node-2");

            assertThat(s3(port, "first/after")).contains(OBJECT);
        }
    }

    private static void awaitTwoCopies(ComposeProject project) throws IOException, InterruptedException {
        String status = "test -e /data/anvil.env && anvil status || true";
        Commands.await(CLUSTER, project::logs, () -> {
            String output = project.run("exec", "-T", "node-1", "sh", "-c", status);
            return output.contains(", 2 synchronous copies") && output.contains("3 up");
        });
    }

    /** Sends a request through the proxy, and repeats it after a 503. */
    private static String s3(int port, String path, String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("curl", "-fsS", "--noproxy", "*", "--retry", "6"));
        command.addAll(List.of("--aws-sigv4", "aws:amz:us-east-1:s3", "-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD"));
        command.addAll(List.of("--user", CLUSTER_KEYS.id() + ":" + CLUSTER_KEYS.secret()));
        command.addAll(List.of(options));
        command.add("http://127.0.0.1:" + port + "/" + path);
        return Commands.run(command.toArray(String[]::new));
    }

    /** Each project has its own address, like a separate host. The databases belong to another project. */
    @Test
    void secondHostJoinsTheFirst() throws Exception {
        String subnet = "10.91.7.";
        Map<String, String> withSubnet = new HashMap<>(ports(GatewayPorts.free()));
        withSubnet.put(
                "volumes:\n  postgres-global:",
                "networks:\n  default:\n    ipam:\n      config:\n        - subnet: " + subnet
                        + "0/24\n\nvolumes:\n  postgres-global:");
        GatewayPorts first = GatewayPorts.free();
        GatewayPorts second = GatewayPorts.free();
        try (ComposeProject databases = project("databases", "cluster.yml", withSubnet, Map.of())) {
            databases.up("postgres-global", "postgres-regional");
            try (ComposeProject a = host("a", subnet + "11", first, "");
                    ComposeProject b = host("b", subnet + "12", second, "/ip4/" + subnet + "11/udp/7443/quic-v1")) {
                awaitReady(a.up(), first, ONE_MACHINE);
                Keys keys = Keys.in(a.run("exec", "-T", "anvil", "sh", "-c", AWAIT_KEYS));
                anvil(first, keys, "mb", "before");
                awaitReady(b.up(), second, ONE_MACHINE);
                for (GatewayPorts ports : new GatewayPorts[] {first, second}) {
                    Commands.await(ONE_MACHINE, b::logs, () -> upWith("storage", ports, keys) == 2);
                }
                String nodes = anvil(first, keys, "admin", "nodes", "list", "--json");
                assertThat(nodes).contains(subnet + "11", subnet + "12");
                assertThat(nodes.split("\"driveId\"", -1)).as(nodes).hasSize(1 + 2 * DRIVES);
                putAndGet(second, keys, "after");
                assertThat(anvil(first, keys, "cp", "s3://after/hello", "-")).contains(OBJECT);
            }
        }
    }

    private ComposeProject host(String name, String address, GatewayPorts ports, String bootstrap) throws IOException {
        Map<String, String> changes = Map.of(
                "\"9000:9000\"",
                "\"127.0.0.1:" + ports.s3() + ":9000\"",
                "\"50051:50051\"",
                "\"127.0.0.1:" + ports.api() + ":50051\"",
                // These ports are not published, because the containers reach each other by their addresses.
                "      - \"7443:7443/udp\"\n",
                "",
                "      - \"50071:50071\"\n",
                "",
                "127.0.0.1:20052:",
                "127.0.0.1:" + Commands.freePort() + ":",
                "    restart: unless-stopped\n",
                "    restart: unless-stopped\n    networks:\n      default:\n        ipv4_address: " + address + "\n",
                "volumes:\n  anvil:",
                "networks:\n  default:\n    external: true\n    name: anvil-it-databases_default\n\nvolumes:\n  anvil:");
        return project(
                "host-" + name,
                "node.yml",
                changes,
                Map.of(
                        "HOST_IP",
                        address,
                        "BOOTSTRAP_ADDRS",
                        bootstrap,
                        "GLOBAL_DATABASE_URL",
                        "postgres://anvil:abcdef@postgres-global:5432/anvil_global",
                        "REGIONAL_DATABASE_URL",
                        "postgres://anvil:abcdef@postgres-regional:5432/anvil_regional"));
    }

    private ComposeProject project(String name, String file, Map<String, String> changes, Map<String, String> more)
            throws IOException {
        Map<String, String> environment = new HashMap<>(ENVIRONMENT);
        environment.putAll(more);
        environment.put("DOCKER_HOST", "unix://" + socket());
        Path own = Files.createTempDirectory(folder, name);
        return new ComposeProject("anvil-it-" + name, own, file, changes, environment);
    }

    private static Map<String, String> ports(GatewayPorts ports) {
        return Map.of(
                "127.0.0.1:9000:",
                "127.0.0.1:" + ports.s3() + ":",
                "127.0.0.1:50051:",
                "127.0.0.1:" + ports.api() + ":");
    }

    private static void awaitReady(ComposeProject project, GatewayPorts ports, Duration limit)
            throws IOException, InterruptedException {
        Commands.await(limit, project::logs, () -> Commands.isReady(ports.s3()));
    }

    private void putAndGet(GatewayPorts ports, Keys keys, String bucket) throws IOException, InterruptedException {
        Path file = folder.resolve("object");
        Files.writeString(file, OBJECT);
        anvil(ports, keys, "mb", bucket);
        anvil(ports, keys, "cp", file.toString(), "s3://" + bucket + "/hello");
        assertThat(anvil(ports, keys, "cp", "s3://" + bucket + "/hello", "-")).contains(OBJECT);
    }

    private static long upWith(String role, GatewayPorts ports, Keys keys) throws IOException, InterruptedException {
        return anvil(ports, keys, "admin", "nodes", "list")
                .lines()
                .filter(line -> line.contains(" up ") && line.contains(role))
                .count();
    }

    /** Returns the name of the gateway that answered an S3 request. */
    private static String answeringGateway(GatewayPorts ports) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.s3() + "/first/hello"))
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request, HttpResponse.BodyHandlers.discarding())
                    .headers()
                    .firstValue("x-amz-id-2")
                    .orElseThrow();
        }
    }

    private static String anvil(GatewayPorts ports, Keys keys, String... arguments)
            throws IOException, InterruptedException {
        String[] command = new String[arguments.length + 1];
        command[0] = DeployFolder.root().resolveSibling("anvil").toString();
        System.arraycopy(arguments, 0, command, 1, arguments.length);
        return Commands.run(
                Map.of(
                        "ANVIL_ENDPOINT",
                        "http://127.0.0.1:" + ports.api(),
                        "AWS_ACCESS_KEY_ID",
                        keys.id(),
                        "AWS_SECRET_ACCESS_KEY",
                        keys.secret()),
                command);
    }
}
