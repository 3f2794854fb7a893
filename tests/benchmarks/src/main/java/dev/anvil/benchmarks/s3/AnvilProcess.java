package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/** An instance of Anvil, which was running before or is started for the comparison. */
final class AnvilProcess implements StoreProcess {
    private static final int DRIVES = 6;

    private final Path folder;
    private final S3BenchmarkCommand.Target target;
    private final OptionalDouble secondsUntilReady;
    /** The command {@code anvil}, or empty if the instance was running before. */
    private final String command;

    private AnvilProcess(Path folder, OptionalDouble secondsUntilReady, String command) throws IOException {
        this.folder = folder;
        this.secondsUntilReady = secondsUntilReady;
        this.command = command;
        Map<String, String> variables = InstanceEnvFileReader.of(folder);
        this.target = new S3BenchmarkCommand.Target(
                URI.create(variables.getOrDefault("ANVIL_S3_ENDPOINT", "")),
                CompareStoresCommand.BUCKET,
                variables.getOrDefault("AWS_ACCESS_KEY_ID", ""),
                variables.getOrDefault("AWS_SECRET_ACCESS_KEY", ""),
                "",
                variables.getOrDefault("AWS_DEFAULT_REGION", ""));
    }

    static AnvilProcess running(Path folder) throws IOException {
        return new AnvilProcess(folder, OptionalDouble.empty(), "");
    }

    /** Starts twice, because the first start may include the build and the training run of the JVM. */
    static AnvilProcess start(String command, Path folder) throws IOException, InterruptedException {
        up(command, folder, DRIVES, Map.of());
        down(command, folder);
        StoreProcess.deleteFolder(folder);
        return start(command, folder, DRIVES, Map.of());
    }

    static AnvilProcess start(String command, Path folder, int drives, Map<String, String> settings)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        up(command, folder, drives, settings);
        return new AnvilProcess(folder, OptionalDouble.of((System.nanoTime() - began) / 1e9), command);
    }

    private static void up(String command, Path folder, int drives, Map<String, String> settings)
            throws IOException, InterruptedException {
        run(
                settings,
                command,
                "up",
                "--detach",
                "--data",
                folder.toString(),
                "--drives",
                String.valueOf(drives),
                "--s3",
                "127.0.0.1:0",
                "--api",
                "127.0.0.1:0",
                "--management",
                "127.0.0.1:0",
                "--console",
                "127.0.0.1:0",
                "--cluster",
                "/ip4/127.0.0.1/udp/0/quic-v1");
    }

    private static void down(String command, Path folder) throws IOException, InterruptedException {
        run(Map.of(), command, "down", "--data", folder.toString());
    }

    private static void run(Map<String, String> settings, String... command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(settings);
        Process process = builder.redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        if (process.waitFor() != 0) {
            throw new IOException("this command has failed: " + String.join(" ", command));
        }
    }

    @Override
    public S3BenchmarkCommand.Target target() {
        return target;
    }

    @Override
    public OptionalDouble secondsUntilReady() {
        return secondsUntilReady;
    }

    /** Returns the JVM and PostgreSQL, which is not its child. */
    @Override
    public List<ProcessHandle> processes() {
        List<ProcessHandle> processes = new ArrayList<>();
        for (String file : List.of("anvil.pid", "postgres/data/postmaster.pid")) {
            try {
                String pid = Files.readAllLines(folder.resolve(file)).getFirst();
                ProcessHandle.of(Long.parseLong(pid.strip()))
                        .map(StoreProcess::withDescendants)
                        .ifPresent(processes::addAll);
            } catch (IOException _) {
                // A node without its own PostgreSQL has no such file.
                continue;
            }
        }
        return processes;
    }

    @Override
    public void close() throws IOException, InterruptedException {
        if (!command.isEmpty()) {
            down(command, folder);
            StoreProcess.deleteFolder(folder);
        }
    }
}
