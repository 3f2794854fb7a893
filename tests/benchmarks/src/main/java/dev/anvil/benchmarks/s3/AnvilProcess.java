package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An instance of Anvil, which was running before or is started for the comparison. */
final class AnvilProcess implements StoreProcess {
    private static final int DRIVES = 6;
    private static final int FIRST_NODE_PORT = 19_100;
    private static final Duration ELECTION_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Pattern TOKEN = Pattern.compile("anvil join (\\S+)");
    private static final Pattern PRIMARY_OF_THREE =
            Pattern.compile("primary \\S+:([0-9]+), members \\[[^,\\]]+(, [^,\\]]+){2}]");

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

    /** Joins three nodes as an operator does. The first node of the result has the primary of the catalogue. */
    static StoreCluster startCluster(String command, Path folder) throws IOException, InterruptedException {
        List<AnvilProcess> nodes = new ArrayList<>();
        Path first = Files.createDirectory(folder).resolve("node0");
        for (int node = 0; node < StoreCluster.NODES; node++) {
            Path data = folder.resolve("node" + node);
            int port = FIRST_NODE_PORT + node;
            List<String> start = new ArrayList<>(
                    node == 0 ? List.of(command, "up", "--detach") : List.of(command, "join", invite(command, first)));
            start.addAll(List.of(
                    "--data=" + data,
                    "--drives=" + DRIVES / StoreCluster.NODES,
                    "--api=127.0.0.1:" + port,
                    "--s3=127.0.0.1:" + (port + StoreCluster.NODES),
                    "--cluster=/ip4/127.0.0.1/udp/" + port + "/quic-v1",
                    "--management=127.0.0.1:0",
                    "--console=off"));
            run(Map.of(), start.toArray(String[]::new));
            nodes.add(new AnvilProcess(data, OptionalDouble.empty(), command));
        }
        Collections.rotate(nodes, FIRST_NODE_PORT - awaitPrimaryPort(first.resolve("anvil.log")));
        return new StoreCluster(nodes);
    }

    /** Stops the nodes that a failed or interrupted {@link #startCluster} has left running. */
    static void stopAll(String command, Path folder) throws IOException, InterruptedException {
        for (int node = StoreCluster.NODES - 1; node >= 0; node--) {
            Path data = folder.resolve("node" + node);
            if (Files.exists(data.resolve("anvil.lock"))) {
                down(command, data);
            }
        }
    }

    private static String invite(String command, Path folder) throws IOException, InterruptedException {
        Matcher token = TOKEN.matcher(run(Map.of(), command, "admin", "nodes", "invite", "--data", folder.toString()));
        if (!token.find()) {
            throw new IOException("`anvil admin nodes invite` has printed no token");
        }
        return token.group(1);
    }

    private static int awaitPrimaryPort(Path log) throws IOException, InterruptedException {
        long end = System.nanoTime() + ELECTION_TIMEOUT.toNanos();
        while (System.nanoTime() - end < 0) {
            Matcher roster = PRIMARY_OF_THREE.matcher(Files.readString(log, StandardCharsets.ISO_8859_1));
            if (roster.find()) {
                return Integer.parseInt(roster.group(1));
            }
            Thread.sleep(POLL_INTERVAL);
        }
        throw new IOException("the nodes have elected no primary within " + ELECTION_TIMEOUT.toMinutes() + " minutes");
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

    private static String run(Map<String, String> settings, String... command)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(settings);
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("this command has failed: " + String.join(" ", command));
        }
        return output;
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
        return processes.stream().distinct().toList();
    }

    /** Kills the supervisor first, which would start the node again. */
    @Override
    public void killNode() throws IOException {
        long pid = Long.parseLong(
                Files.readString(folder.resolve("anvil.supervisor")).strip());
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
        StoreProcess.super.killNode();
    }

    @Override
    public void close() throws IOException, InterruptedException {
        if (!command.isEmpty()) {
            down(command, folder);
            StoreProcess.deleteFolder(folder);
        }
    }
}
