package dev.anvil.standalone;

import dev.anvil.cli.instance.DataFolder;
import dev.anvil.cli.instance.EnvFile;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Runs {@code anvil up} as a separate process on free ports. */
final class Up implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final List<String> FREE_PORTS = List.of(
            "--api", "127.0.0.1:0",
            "--s3", "127.0.0.1:0",
            "--management", "127.0.0.1:0",
            "--cluster", "/ip4/127.0.0.1/udp/0/quic-v1");

    private final Process process;
    private final Path output;
    private final DataFolder folder;

    private Up(Process process, Path output, DataFolder folder) {
        this.process = process;
        this.output = output;
        this.folder = folder;
    }

    /** Starts the process without waiting until it is ready. */
    static Up launched(Path data, Map<String, String> environment, String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("up", "--data", data.toString()));
        arguments.addAll(List.of(options));
        return run(data, environment, arguments);
    }

    /** Starts {@code anvil server}, which has the options of MinIO, and waits until it is ready. */
    static Up server(Path data, Map<String, String> environment) throws IOException, InterruptedException {
        Map<String, String> freePorts = new HashMap<>(Map.of(
                "GRPC_BIND_ADDR", "127.0.0.1:0",
                "MANAGEMENT_BIND_ADDR", "127.0.0.1:0",
                "CLUSTER_LISTEN_ADDR", "/ip4/127.0.0.1/udp/0/quic-v1"));
        freePorts.putAll(environment);
        return run(data, freePorts, List.of("server", data.toString(), "--address", "127.0.0.1:0"))
                .awaitReady();
    }

    /** The result of a command that has ended. */
    record Finished(int status, String output) {}

    /** Runs a client command and waits until it ends. */
    static Finished command(Map<String, String> environment, List<String> arguments)
            throws IOException, InterruptedException {
        Path data = Files.createTempDirectory("anvil-command").resolve("command");
        Up command = run(data, environment, arguments);
        Finished finished = new Finished(command.exitCode(), command.output());
        Files.delete(command.output);
        Files.delete(data.getParent());
        return finished;
    }

    /** Starts any command. Its output is written to a file beside {@code data}. */
    static Up run(Path data, Map<String, String> environment, List<String> arguments) throws IOException {
        Path output = data.resolveSibling(data.getFileName() + ".output");
        List<String> command =
                new ArrayList<>(List.of(ProcessHandle.current().info().command().orElseThrow()));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(argument -> argument.startsWith("--add-modules") || argument.startsWith("--enable-native"))
                .forEach(command::add);
        // The process runs for seconds, which is too short for the C2 compiler to pay off.
        command.addAll(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.add(StandaloneApplication.class.getName());
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(output.toFile());
        Map<String, String> inherited = new HashMap<>(Map.of("ANVIL_RECLAIM_DELAY", "1s", "CONSOLE_BIND_ADDR", "off"));
        inherited.putAll(environment);
        builder.environment().putAll(inherited);
        return new Up(builder.start(), output, new DataFolder(data));
    }

    /** Starts the process and waits until it is ready. */
    static Up ready(Path data, String... options) throws IOException, InterruptedException {
        return ready(data, Map.of(), options);
    }

    static Up ready(Path data, Map<String, String> environment, String... options)
            throws IOException, InterruptedException {
        Files.deleteIfExists(new DataFolder(data).env());
        List<String> all = new ArrayList<>(FREE_PORTS);
        all.addAll(List.of(options));
        return launched(data, environment, all.toArray(String[]::new)).awaitReady();
    }

    private Up awaitReady() throws IOException, InterruptedException {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (!Files.exists(folder.env())) {
            if (process.waitFor(50, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
                process.destroyForcibly();
                throw new AssertionError("not ready:\n" + output() + log(folder.root()));
            }
        }
        return this;
    }

    private static String log(Path data) throws IOException {
        Path log = new DataFolder(data).log();
        return Files.exists(log) ? "\n" + Files.readString(log) : "";
    }

    String output() throws IOException {
        return Files.readString(output);
    }

    /** Waits for a text. The message with the addresses follows the file that signals readiness. */
    String outputWith(String text) throws IOException, InterruptedException {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (!output().contains(text)) {
            if (process.waitFor(50, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
                throw new AssertionError("no '" + text + "' in:\n" + output());
            }
        }
        return output();
    }

    DataFolder folder() {
        return folder;
    }

    EnvFile env() throws IOException {
        return EnvFile.read(folder.env());
    }

    String env(String name) throws IOException {
        return env().get(name).orElseThrow();
    }

    long pid() {
        return process.pid();
    }

    S3Client s3() throws IOException {
        return S3Client.builder()
                .endpointOverride(URI.create(env("ANVIL_S3_ENDPOINT")))
                .region(Region.of(env("AWS_DEFAULT_REGION")))
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(env("AWS_ACCESS_KEY_ID"), env("AWS_SECRET_ACCESS_KEY"))))
                .httpClient(UrlConnectionHttpClient.create())
                .forcePathStyle(true)
                .build();
    }

    /** Waits until the process ends by itself. */
    int exitCode() throws InterruptedException {
        if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new AssertionError("the process did not end");
        }
        return process.exitValue();
    }

    /** Ends the process without a shutdown, like a power failure. */
    void kill() throws InterruptedException {
        process.destroyForcibly();
        exitCode();
    }

    void terminate() {
        process.destroy();
    }

    @Override
    public void close() throws InterruptedException {
        process.destroy();
        exitCode();
    }
}
