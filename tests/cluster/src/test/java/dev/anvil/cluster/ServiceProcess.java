package dev.anvil.cluster;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.JvmSettings;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs one service as {@code java -jar X-service.jar}, as in its container. It can be restarted. */
final class ServiceProcess {
    /** Ten JVMs must run on one machine. */
    private static final List<String> JVM = List.of(
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-Xmx256m",
            "-XX:MaxDirectMemorySize=128m",
            "-XX:+UseSerialGC");

    private static final Duration START_LIMIT = Duration.ofSeconds(60);
    private static final int TIMEOUT_MILLIS = 5_000;

    private final ServiceKind kind;
    private final ServiceKind.Ports ports;
    private final String name;
    private final Path log;
    private final Map<String, String> environment = new HashMap<>();
    private @Nullable ChildProcess child;

    ServiceProcess(ServiceKind kind, int number, ServiceKind.Ports ports, Path folder) {
        this.kind = kind;
        this.name = kind.name().toLowerCase(Locale.ROOT) + "-" + number;
        this.ports = ports;
        this.log = folder.resolve(name + ".log");
        environment.putAll(kind.settings(ports, folder.resolve(name)));
        // So every fault meets both ways of long shards.
        environment.put("ANVIL_SHARD_SOCKETS", String.valueOf(number == 1));
    }

    ServiceProcess set(Map<String, String> variables) {
        environment.putAll(variables);
        return this;
    }

    ServiceKind kind() {
        return kind;
    }

    ServiceKind.Ports ports() {
        return ports;
    }

    /** Starts the process without waiting until it is ready. */
    void launch() {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JVM);
        command.addAll(JvmSettings.options());
        command.addAll(List.of("-jar", kind.jar().toString()));
        child = new Tool(Checkout.root(), environment).start(command, log);
    }

    void awaitReady() {
        Waiting.until(name + " is ready", START_LIMIT, () -> {
            if (!child().process().isAlive()) {
                throw new AssertionError(name + " ended:\n" + child().output());
            }
            return ask(kind.readiness(ports)).isPresent();
        });
    }

    /** Starts the process unless it is running. */
    void start() {
        if (child == null || !child.process().isAlive()) {
            launch();
            awaitReady();
        }
    }

    /** Returns the health of the service. Empty if it is not healthy or does not answer. */
    String health() {
        return ask(ports.managementUrl() + "/actuator/health").orElse("");
    }

    /** Returns what the readiness probe of the chart says about a storage node. */
    boolean letsTheRolloutContinue() {
        return ask(ports.managementUrl() + "/actuator/health/rollout").isPresent();
    }

    String variable(String variable) {
        return Objects.requireNonNull(environment.get(variable));
    }

    private static Optional<String> ask(String url) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(url).toURL().openConnection();
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
                return Optional.empty();
            }
            try (var body = connection.getInputStream()) {
                return Optional.of(new String(body.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ChildProcess child() {
        if (child == null) {
            throw new IllegalStateException(name + " was never started");
        }
        return child;
    }

    void signal(String signal) {
        child().signal(signal);
    }

    /** Kills the process without a shutdown, like a power failure. */
    void kill() {
        child().kill();
    }

    void stop() {
        if (child != null) {
            child.close();
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
