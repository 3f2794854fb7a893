package dev.anvil.applications;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.Tool;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;

/** {@code anvil up} with its default settings on free ports, and nginx in front of both ports for HTTPS. */
record ProxiedInstance(Instance instance, ChildProcess proxy, Map<String, String> variables) implements AutoCloseable {
    private static final Duration WAIT_LIMIT = Duration.ofMinutes(10);

    static ProxiedInstance start(Path folder) {
        Instance instance = Instance.up(
                System.getProperty("anvil.command", Checkout.anvil()),
                folder.resolve("data"),
                Map.of(
                        "ANVIL_TRUSTED_PROXIES", "127.0.0.1",
                        // The webhook that the pages subscribe buckets to. Nothing receives its events.
                        "ANVIL_EVENTS_WEBHOOKS_0_NAME", "shop",
                        "ANVIL_EVENTS_WEBHOOKS_0_URL", "http://127.0.0.1:1/"));
        Path files = folder.resolve("proxy");
        int httpsPort = FreePorts.one();
        ChildProcess proxy = new Tool(folder, Map.of())
                .start(List.of(
                        Program.MODULE.resolve("harness/proxy").toString(),
                        files.toString(),
                        Integer.toString(httpsPort),
                        instance.s3Endpoint().getAuthority(),
                        instance.apiEndpoint().getAuthority()));
        try {
            proxy.await("nginx is ready", () -> Files.exists(files.resolve("nginx.pid")));
        } catch (AssertionError e) {
            instance.close();
            throw e;
        }

        // The addresses and keys, as environment variables for scripts.
        Map<String, String> variables = new HashMap<>();
        for (String name : List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "ANVIL_MANAGEMENT")) {
            variables.put(name, instance.value(name));
        }
        variables.put("ANVIL", System.getProperty("anvil.command", Checkout.anvil()));
        variables.put("ANVIL_ENDPOINT", instance.value("ANVIL_ENDPOINT"));
        variables.put("HTTPS_ENDPOINT", "https://localhost:" + httpsPort);
        variables.put("CA_FILE", files.resolve("ca.pem").toString());
        return new ProxiedInstance(instance, proxy, Map.copyOf(variables));
    }

    /** Returns the S3 port or the shared port. Of two consecutive seeds, a program gets each port once. */
    URI endpointOf(String program) {
        boolean shared = Math.floorMod(Seed.value() + program.hashCode(), 2) == 0;
        return shared ? instance.apiEndpoint() : instance.s3Endpoint();
    }

    /** Replaces the addresses and placeholders that the pages use. */
    String fillIn(String block, URI endpoint) {
        return block.replace("127.0.0.1:9000", endpoint.getAuthority())
                .replace("localhost:9000", "localhost:" + endpoint.getPort())
                .replace(
                        "s3.example.com", URI.create(variable("HTTPS_ENDPOINT")).getAuthority())
                .replace("/path/to/ca.pem", variable("CA_FILE"))
                .replaceAll("\\bACCESS_KEY\\b", Matcher.quoteReplacement(variable("AWS_ACCESS_KEY_ID")))
                .replaceAll("\\bSECRET_KEY\\b", Matcher.quoteReplacement(variable("AWS_SECRET_ACCESS_KEY")));
    }

    /** Returns the lines of the log after a result of {@link #markLog}. */
    List<String> logSince(String first) throws Exception {
        String last = markLog();
        return instance.log()
                .lines()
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
                    HttpRequest.newBuilder(instance.s3Endpoint().resolve(path))
                            .timeout(WAIT_LIMIT)
                            .build(),
                    HttpResponse.BodyHandlers.discarding());
        }
        instance.process().await("the log has " + path, () -> instance.log().contains(path));
        return path;
    }

    @Override
    public void close() {
        try (instance) {
            proxy.close();
        }
    }

    private String variable(String name) {
        return Objects.requireNonNull(variables.get(name), name);
    }
}
