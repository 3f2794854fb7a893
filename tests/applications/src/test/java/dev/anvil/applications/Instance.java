package dev.anvil.applications;

import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;

/** {@code anvil up} with its default settings on free ports, and nginx in front of it for HTTPS. */
final class Instance {
    private static final Duration WAIT_LIMIT = Duration.ofMinutes(10);
    private static final Duration STOP_LIMIT = Duration.ofMinutes(1);

    private final Path folder;
    private final List<Process> processes = new ArrayList<>();
    private final Map<String, String> variables = new HashMap<>();

    Instance(Path folder) {
        this.folder = folder;
    }

    void start() throws Exception {
        Path env = folder.resolve("data/anvil.env");
        List<String> up = new ArrayList<>(List.of(
                System.getProperty(
                        "anvil.command", Program.REPOSITORY.resolve("anvil").toString()),
                "up",
                "--data",
                folder.resolve("data").toString(),
                "--cluster",
                "/ip4/127.0.0.1/udp/0/quic-v1"));
        for (String port : List.of("--s3", "--api", "--management")) {
            up.addAll(List.of(port, "127.0.0.1:0"));
        }
        launch(up);
        await("anvil up is ready", () -> Files.exists(env));

        Properties written = new Properties();
        try (Reader reader = Files.newBufferedReader(env)) {
            written.load(reader);
        }
        for (String name :
                List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "ANVIL_S3_ENDPOINT", "ANVIL_MANAGEMENT")) {
            variables.put(name, written.getProperty(name).replace("'", ""));
        }

        Path proxy = folder.resolve("proxy");
        int httpsPort = freePort();
        launch(List.of(
                Program.MODULE.resolve("harness/proxy").toString(),
                proxy.toString(),
                Integer.toString(httpsPort),
                endpoint().getAuthority()));
        await("nginx is ready", () -> Files.exists(proxy.resolve("nginx.pid")));
        variables.put("HTTPS_ENDPOINT", "https://localhost:" + httpsPort);
        variables.put("CA_FILE", proxy.resolve("ca.pem").toString());
    }

    /** Returns the addresses and keys, as environment variables for scripts. */
    Map<String, String> variables() {
        return Map.copyOf(variables);
    }

    /** Replaces the addresses and placeholders that the pages use. */
    String fillIn(String block) {
        return block.replace("127.0.0.1:9000", endpoint().getAuthority())
                .replace("localhost:9000", "localhost:" + endpoint().getPort())
                .replace(
                        "s3.example.com", URI.create(variable("HTTPS_ENDPOINT")).getAuthority())
                .replace("/path/to/ca.pem", variable("CA_FILE"))
                .replaceAll("\\bACCESS_KEY\\b", Matcher.quoteReplacement(variable("AWS_ACCESS_KEY_ID")))
                .replaceAll("\\bSECRET_KEY\\b", Matcher.quoteReplacement(variable("AWS_SECRET_ACCESS_KEY")));
    }

    /** Returns the lines of the log after a result of {@link #markLog}. */
    List<String> logSince(String first) throws Exception {
        String last = markLog();
        return Files.readAllLines(log()).stream()
                .dropWhile(line -> !line.contains(first))
                .skip(1)
                .takeWhile(line -> !line.contains(last))
                .toList();
    }

    /** The log is written in batches. When a new request appears in it, the earlier ones are there too. */
    String markLog() throws Exception {
        String path = "/mark-" + UUID.randomUUID();
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            client.send(
                    HttpRequest.newBuilder(endpoint().resolve(path))
                            .timeout(WAIT_LIMIT)
                            .build(),
                    HttpResponse.BodyHandlers.discarding());
        }
        await("the log has " + path, () -> Files.readString(log()).contains(path));
        return path;
    }

    void stop() throws InterruptedException {
        for (Process process : processes.reversed()) {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.destroy();
            if (!process.waitFor(STOP_LIMIT)) {
                process.destroyForcibly();
                descendants.forEach(ProcessHandle::destroyForcibly);
                throw new AssertionError("A server did not stop within " + STOP_LIMIT + ": see " + output());
            }
        }
    }

    private void launch(List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output().toFile()));
        // The shell may have the variables of another instance.
        builder.environment().keySet().retainAll(List.of("PATH", "HOME", "XDG_CACHE_HOME"));
        builder.environment()
                .putAll(Map.of(
                        "JAVA_HOME", System.getProperty("java.home"),
                        "ANVIL_JAVA_OPTS", "-XX:TieredStopAtLevel=1",
                        "ANVIL_TRAINING_RUN", "false",
                        "ANVIL_TRUSTED_PROXIES", "127.0.0.1",
                        // The webhook that the pages subscribe buckets to. Nothing receives its events.
                        "ANVIL_EVENTS_WEBHOOKS_0_NAME", "shop",
                        "ANVIL_EVENTS_WEBHOOKS_0_URL", "http://127.0.0.1:1/",
                        "CONSOLE_BIND_ADDR", "off"));
        processes.add(builder.start());
    }

    private void await(String description, Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        while (!condition.call()) {
            if (!processes.stream().allMatch(Process::isAlive) || System.nanoTime() - start > WAIT_LIMIT.toNanos()) {
                throw new AssertionError("Waited in vain until " + description + ":\n" + Files.readString(output()));
            }
            Thread.sleep(100);
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private URI endpoint() {
        return URI.create(variable("ANVIL_S3_ENDPOINT"));
    }

    private String variable(String name) {
        return Objects.requireNonNull(variables.get(name), name);
    }

    private Path log() {
        return folder.resolve("data/anvil.log");
    }

    private Path output() {
        return folder.resolve("servers.out");
    }
}
