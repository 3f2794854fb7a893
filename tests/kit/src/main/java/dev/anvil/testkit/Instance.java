package dev.anvil.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A process of {@code anvil up}, started with the script {@code anvil} as a user starts it. */
public final class Instance implements Suite {
    /** Part of the message that is printed last, when all services answer. */
    private static final String READY = "environment file  ";

    private static final String JAVA_OPTIONS = "ANVIL_JAVA_OPTS";

    private final Path data;
    private final ChildProcess process;
    private volatile Map<String, String> env = Map.of();
    private Optional<ProcessHandle> orphanedPostgres = Optional.empty();

    private Instance(Path data, ChildProcess process) {
        this.data = data;
        this.process = process;
    }

    /** Starts an instance and waits until it is ready. It uses free ports unless the options name others. */
    public static Instance up(Path data, Map<String, String> environment, String... options) {
        return up(Checkout.anvil(), data, environment, options);
    }

    /** @param program the command {@code anvil} of a release or of another checkout */
    public static Instance up(String program, Path data, Map<String, String> environment, String... options) {
        List<String> command = new ArrayList<>(List.of(program, "up", "--data", data.toString()));
        command.addAll(withFreePorts("127.0.0.1", options));
        return launch(command, data, environment).awaitReady();
    }

    /** Adds the addresses that the options lack. */
    public static List<String> withFreePorts(String host, String... options) {
        List<String> all = new ArrayList<>(List.of(options));
        for (String option : List.of("--api", "--s3", "--management")) {
            if (!all.contains(option)) {
                all.addAll(List.of(option, host + ":" + FreePorts.one()));
            }
        }
        if (!all.contains("--cluster")) {
            all.addAll(List.of("--cluster", "/ip4/" + host + "/udp/" + FreePorts.one() + "/quic-v1"));
        }
        return all;
    }

    /**
     * Runs a command that starts an instance in the foreground, and does not wait for it. The instance has no console
     * unless an option or variable says so. {@code ANVIL_JAVA_OPTS} is added to {@link JvmSettings#options}.
     */
    public static Instance launch(List<String> command, Path data, Map<String, String> environment) {
        Map<String, String> variables = new HashMap<>(environment);
        variables.putIfAbsent("CONSOLE_BIND_ADDR", "off");
        // Webhooks, other sites and other regions of tests are on this machine.
        variables.putIfAbsent("ANVIL_ALLOWED_LOCAL_HOSTS", "127.0.0.1");
        variables.computeIfPresent(JAVA_OPTIONS, (_, own) -> String.join(" ", JvmSettings.options()) + " " + own);
        return new Instance(data, new Tool(Checkout.root(), variables).start(command));
    }

    public Instance awaitReady() {
        try {
            process.awaitOutput(READY);
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\nIts log:\n" + log(), e);
        }
        env = variablesIn("node.env");
        return this;
    }

    /** Sends the first request to the console, which starts its process, and waits for the answer. */
    public Instance awaitConsole() {
        try {
            URLConnection page =
                    URI.create(value("ANVIL_CONSOLE") + "/sign-in").toURL().openConnection();
            page.setRequestProperty("Connection", "close");
            page.setReadTimeout((int) Duration.ofMinutes(5).toMillis());
            try (InputStream body = page.getInputStream()) {
                body.transferTo(OutputStream.nullOutputStream());
            }
            return this;
        } catch (IOException e) {
            close();
            throw new UncheckedIOException("the console does not answer:\n" + log(), e);
        }
    }

    public Path data() {
        return data;
    }

    public ChildProcess process() {
        return process;
    }

    public long pid() {
        return process.process().pid();
    }

    public String output() {
        return process.output();
    }

    public String log() {
        return read("anvil.log");
    }

    /** Returns the variables of {@code node.env} at the time when the instance became ready. */
    @Override
    public Map<String, String> env() {
        return env;
    }

    /** Returns the lines {@code NAME=value} of a file in the data folder, such as {@code services.env}. */
    public Map<String, String> variablesIn(String file) {
        return read(file)
                .lines()
                .filter(line -> line.contains("=") && !line.startsWith("#"))
                .map(line -> line.split("=", 2))
                .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1].replaceAll("^'(.*)'$", "$1")));
    }

    /** A file that does not exist is empty. */
    private String read(String file) {
        try {
            return Files.exists(data.resolve(file)) ? Files.readString(data.resolve(file)) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Tool.Outcome anvil(String... arguments) {
        return anvil(Map.of(), arguments);
    }

    public Tool.Outcome anvil(Map<String, String> environment, String... arguments) {
        return new Tool(Checkout.root(), environment)
                .run(Stream.of(List.of(Checkout.anvil()), List.of(arguments), List.of("--data", data.toString()))
                        .flatMap(List::stream)
                        .toList());
    }

    /** Kills the process without a shutdown. Its PostgreSQL continues until the next start, or {@link #close}. */
    public void kill() {
        orphanedPostgres = read("postgres/data/postmaster.pid")
                .lines()
                .findFirst()
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid.strip())));
        process.kill();
    }

    public void signal(String signal) {
        process.signal(signal);
    }

    @Override
    public void close() {
        process.close();
        orphanedPostgres
                .filter(ProcessHandle::isAlive)
                .ifPresent(_ -> anvil("down").succeeded());
    }
}
