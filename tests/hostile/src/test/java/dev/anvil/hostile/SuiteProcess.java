package dev.anvil.hostile;

import dev.anvil.cli.instance.DataFolder;
import dev.anvil.cli.instance.EnvFile;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Runs {@code anvil up} with the JVM options of the command {@code anvil}, on free ports of the loopback interface. */
final class SuiteProcess implements AutoCloseable {
    private static final Duration START_LIMIT = Duration.ofMinutes(5);
    private static final Duration STOP_LIMIT = Duration.ofMinutes(1);

    private final Process process;
    private final DataFolder folder;
    private final Path output;
    private final EnvFile env;

    private SuiteProcess(Process process, DataFolder folder, Path output, EnvFile env) {
        this.process = process;
        this.folder = folder;
        this.output = output;
        this.env = env;
    }

    static SuiteProcess start(Path data, Map<String, String> environment) throws IOException, InterruptedException {
        Path output = data.resolveSibling(data.getFileName() + ".out");
        DataFolder folder = new DataFolder(data);
        List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElseThrow());
        // The options of the command anvil, which include -Xmx512m.
        command.add("@" + Path.of(System.getProperty("basedir", "."), "..", "..", "standalone", "jvm-options"));
        // Otherwise a full collection leaves up to 5 % of the heap as garbage, which would count as live.
        command.add("-XX:MarkSweepDeadRatio=0");
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of("dev.anvil.standalone.StandaloneApplication", "up", "--data", data.toString()));
        for (String port : List.of("--api", "--s3", "--management", "--console")) {
            command.addAll(List.of(port, "127.0.0.1:0"));
        }
        command.addAll(List.of("--cluster", "/ip4/127.0.0.1/udp/0/quic-v1"));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        Process process = builder.redirectErrorStream(true)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(output.toFile())
                .start();
        long end = System.nanoTime() + START_LIMIT.toNanos();
        while (!Files.exists(folder.env())) {
            if (process.waitFor(100, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
                kill(process, folder);
                throw new AssertionError("anvil up did not get ready:\n" + Files.readString(output));
            }
        }
        return new SuiteProcess(process, folder, output, EnvFile.read(folder.env()));
    }

    String value(String name) {
        return env.get(name).orElseThrow(() -> new AssertionError("anvil.env has no " + name));
    }

    URI s3() {
        return URI.create(value("ANVIL_S3_ENDPOINT"));
    }

    /** Returns the port that S3 and gRPC share. */
    URI api() {
        String address = value("ANVIL_ENDPOINT");
        return URI.create(address.contains("://") ? address : "http://" + address);
    }

    URI management() {
        return URI.create(value("ANVIL_MANAGEMENT"));
    }

    URI console() {
        return URI.create(value("ANVIL_CONSOLE"));
    }

    /** Returns the addresses of metadata, storage and membership for other nodes. */
    List<URI> services() throws IOException {
        EnvFile addresses = EnvFile.read(folder.services());
        return Stream.of("METADATA", "STORAGE_NODE", "MEMBERSHIP")
                .map(name -> URI.create("http://" + addresses.get(name).orElseThrow()))
                .toList();
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the output of the process, which includes the last message of a JVM that ran out of memory. */
    String output() {
        return read(output);
    }

    /** Returns the log lines with the level ERROR. */
    List<String> errors() {
        try (Stream<String> lines = read(folder.log()).lines()) {
            return lines.filter(line -> line.contains(" ERROR ")).toList();
        }
    }

    private static String read(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills a process that may not react any more, and its PostgreSQL, which would otherwise continue. */
    void kill() {
        kill(process, folder);
    }

    private static void kill(Process process, DataFolder folder) {
        process.destroyForcibly().onExit().join();
        read(folder.postgres().resolve("data").resolve("postmaster.pid"))
                .lines()
                .findFirst()
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid.strip())))
                .ifPresent(ProcessHandle::destroy);
    }

    @Override
    public void close() {
        process.destroy();
        try {
            process.onExit().get(STOP_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            kill();
        } catch (ExecutionException | TimeoutException e) {
            kill();
            throw new AssertionError("anvil up did not stop within " + STOP_LIMIT, e);
        }
    }
}
