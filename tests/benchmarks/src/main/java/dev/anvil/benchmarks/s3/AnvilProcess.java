package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An instance of Anvil, which was running before or is started for the comparison. */
final class AnvilProcess implements StoreProcess {
    static final String STANDBY_PID_FILE = "catalogue/data/postmaster.pid";

    private static final int STANDBYS = 3;
    private static final Duration STANDBY_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration METRICS_TIMEOUT = Duration.ofSeconds(20);
    private static final int FIRST_NODE_PORT = 19_100;
    private static final Duration ELECTION_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Pattern EPHEMERAL_FOLDER = Pattern.compile("anvil in (/.+)");
    private static final Pattern TOKEN = Pattern.compile("anvil join (\\S+)");
    private static final Pattern PRIMARY_OF_THREE =
            Pattern.compile("primary \\S+:([0-9]+), members \\[[^,\\]]+(, [^,\\]]+){2}]");

    private final Path folder;
    private final S3BenchmarkCommand.Target target;
    /** The command {@code anvil}, or empty if the instance was running before. */
    private final String command;

    private final List<Path> separateDrives;
    /** An ephemeral instance deletes its folder itself. */
    private final boolean ephemeral;

    private AnvilProcess(Path folder, String command) throws IOException {
        this(folder, command, List.of(), false);
    }

    private AnvilProcess(Path folder, String command, List<Path> separateDrives, boolean ephemeral) throws IOException {
        this.separateDrives = separateDrives;
        this.ephemeral = ephemeral;
        this.folder = folder;
        this.command = command;
        Map<String, String> variables = InstanceEnvFileReader.of(folder);
        URI endpoint = URI.create(variables.getOrDefault("ANVIL_S3_ENDPOINT", ""));
        this.target = new S3BenchmarkCommand.Target(
                command.isEmpty() ? endpoint : URI.create(endpoint.getScheme() + "://127.0.0.1:" + endpoint.getPort()),
                CompareStoresCommand.BUCKET,
                variables.getOrDefault("AWS_ACCESS_KEY_ID", ""),
                variables.getOrDefault("AWS_SECRET_ACCESS_KEY", ""),
                "",
                variables.getOrDefault("AWS_DEFAULT_REGION", ""));
    }

    static AnvilProcess running(Path folder) throws IOException {
        return new AnvilProcess(folder, "");
    }

    static AnvilProcess start(String command, Path folder, int drives, Map<String, String> settings)
            throws IOException, InterruptedException {
        up(command, settings, "--data", folder.toString(), "--drives", String.valueOf(drives));
        return new AnvilProcess(folder, command);
    }

    /** @param drives their folders, or none for six drives in the data folder */
    static AnvilProcess start(String command, Path folder, List<Path> drives, Map<String, String> settings)
            throws IOException, InterruptedException {
        String paths = drives.stream().map(Path::toString).collect(Collectors.joining(","));
        up(
                command,
                settings,
                "--data",
                folder.toString(),
                "--drives",
                paths.isEmpty() ? String.valueOf(DRIVES) : paths);
        return new AnvilProcess(folder, command, drives, false);
    }

    static AnvilProcess startEphemeral(String command) throws IOException, InterruptedException {
        Matcher folder = EPHEMERAL_FOLDER.matcher(up(command, Map.of(), "--ephemeral"));
        if (!folder.find()) {
            throw new IOException("`anvil up --ephemeral` has not printed its folder; stop it with `anvil down`");
        }
        return new AnvilProcess(Path.of(folder.group(1)), command, List.of(), true);
    }

    /** Joins three nodes as an operator does. The first node of the result has the primary of the catalogue. */
    static StoreCluster startCluster(String command, Path folder, Map<String, String> settings)
            throws IOException, InterruptedException {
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
            run(settings, start.toArray(String[]::new));
            nodes.add(new AnvilProcess(data, command));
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

    private static String up(String command, Map<String, String> settings, String... options)
            throws IOException, InterruptedException {
        Stream<String> onFreePorts = Stream.of(
                command,
                "up",
                "--detach",
                "--s3=127.0.0.1:0",
                "--api=127.0.0.1:0",
                "--management=127.0.0.1:0",
                "--console=127.0.0.1:0",
                "--cluster=/ip4/127.0.0.1/udp/0/quic-v1");
        return run(settings, Stream.concat(onFreePorts, Stream.of(options)).toArray(String[]::new));
    }

    private static void down(String command, Path folder) throws IOException, InterruptedException {
        run(Map.of(), command, "down", "--data", folder.toString());
    }

    static String run(Map<String, String> settings, String... command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command);
        // A training run in the background would disturb the measurements.
        builder.environment().putIfAbsent("ANVIL_TRAINING_RUN", "wait");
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
    public void stop() throws IOException, InterruptedException {
        down(command, folder);
    }

    /** An instance that was running before may have other users, so it is never paused. */
    @Override
    public void setPaused(boolean paused) throws IOException, InterruptedException {
        if (!command.isEmpty()) {
            StoreProcess.super.setPaused(paused);
        }
    }

    /** Takes up the empty folder of a failed drive. Without a disk of its own, that drive must be released first. */
    void addDrive(Path drive) throws IOException, InterruptedException {
        if (separateDrives.isEmpty()) {
            anvil("admin", "drives", "replace", drive.toString());
        }
        anvil("admin", "drives", "add", drive.toString());
    }

    void anvil(String... arguments) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(command, "--data=" + folder));
        line.addAll(1, List.of(arguments));
        run(Map.of(), line.toArray(String[]::new));
    }

    String variable(String name) throws IOException {
        return InstanceEnvFileReader.of(folder, "node.env").getOrDefault(name, "");
    }

    /** Returns the sum of all time series of a metric. */
    double metric(String name) throws IOException {
        URI metrics = URI.create(InstanceEnvFileReader.of(folder).get("ANVIL_MANAGEMENT")
                + "/actuator/prometheus?includedNames=" + name);
        URLConnection connection = metrics.toURL().openConnection();
        connection.setReadTimeout((int) METRICS_TIMEOUT.toMillis());
        try (InputStream body = connection.getInputStream()) {
            return Pattern.compile("^" + name + "(?:_total)?(?:\\{.*})? (\\S+)", Pattern.MULTILINE)
                    .matcher(new String(body.readAllBytes(), StandardCharsets.UTF_8))
                    .results()
                    .mapToDouble(line -> Double.parseDouble(line.group(1)))
                    .reduce(Double::sum)
                    .orElseThrow(() -> new IOException(metrics + " does not report " + name));
        }
    }

    /** Returns the folder of the JVM in {@code /proc}. */
    Path procFolder() throws IOException {
        return Path.of(
                "/proc",
                Files.readAllLines(folder.resolve("anvil.pid")).getFirst().strip());
    }

    void awaitStandbys() throws IOException, InterruptedException {
        long end = System.nanoTime() + STANDBY_TIMEOUT.toNanos();
        while (metric("anvil_catalogue_standbys") != STANDBYS) {
            if (System.nanoTime() - end > 0) {
                throw new IOException("the catalogue has fewer than " + STANDBYS + " standbys: the drives must be on"
                        + " separate disks, and not on the disk of " + folder);
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /** Returns the JVM, its supervisor and the servers of PostgreSQL, which are not its children. */
    @Override
    public List<ProcessHandle> processes() {
        List<ProcessHandle> processes = new ArrayList<>();
        List<Path> pidFiles = Stream.concat(
                        Stream.of("anvil.supervisor", "anvil.pid", "postgres/data/postmaster.pid")
                                .map(folder::resolve),
                        separateDrives.stream().map(drive -> drive.resolve(STANDBY_PID_FILE)))
                .toList();
        for (Path file : pidFiles) {
            try {
                String pid = Files.readAllLines(file).getFirst();
                ProcessHandle.of(Long.parseLong(pid.strip()))
                        .map(StoreProcess::withDescendants)
                        .ifPresent(processes::addAll);
            } catch (IOException _) {
                // Not every node or drive has a server of PostgreSQL.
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
            if (!ephemeral) {
                StoreProcess.deleteFolder(folder);
            }
        }
    }
}
