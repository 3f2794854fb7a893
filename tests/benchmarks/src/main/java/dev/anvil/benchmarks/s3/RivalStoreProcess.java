package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Another S3 store, which runs in a temporary folder until it is closed. */
final class RivalStoreProcess implements StoreProcess {
    static final List<String> PROGRAMS = List.of("minio", "weed", "rustfs", "garage");
    static final List<String> CLUSTER_PROGRAMS = List.of("minio", "garage");

    // Variables that the scripts read.
    static final String CERTIFICATES = "BENCH_CERTIFICATES";
    static final String NODE_ADDRESS = "BENCH_NODE_ADDRESS";

    private static final int FIRST_PORT = 19_000;
    private static final int PORTS_PER_CLUSTER = 10;
    private static final long START_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(3);
    private static final int POLL_INTERVAL_MILLIS = 50;

    /** Garage demands keys of this form. They stay the same when a store is restarted. */
    private static final String ACCESS_KEY = "GK" + random(12);

    private static final String SECRET_KEY = random(32);

    private final Path folder;
    private final Process process;
    private final S3BenchmarkCommand.Target target;

    private RivalStoreProcess(Path folder, Process process, S3BenchmarkCommand.Target target) {
        this.folder = folder;
        this.process = process;
        this.target = target;
    }

    static String productOf(String program) {
        return List.of("MinIO", "SeaweedFS", "RustFS", "Garage").get(PROGRAMS.indexOf(program));
    }

    static boolean isOnPath(String program, String path) {
        return Pattern.compile(":").splitAsStream(path).anyMatch(entry -> Files.isExecutable(Path.of(entry, program)));
    }

    /** @param drives six folders, or none for drives in the folder of the store */
    static RivalStoreProcess start(String program, Map<String, String> variables, Path folder, List<Path> drives)
            throws IOException, InterruptedException {
        int port = FIRST_PORT + PROGRAMS.indexOf(program);
        RivalStoreProcess rival = launch("rival.sh", program, variables, folder, port, drives);
        boolean ready = false;
        try {
            rival.awaitBucket(program);
            ready = true;
            return rival;
        } finally {
            if (!ready) {
                rival.close();
            }
        }
    }

    static StoreCluster startCluster(String program, Map<String, String> variables, Path folder)
            throws IOException, InterruptedException {
        int firstPort = FIRST_PORT + PORTS_PER_CLUSTER * (1 + CLUSTER_PROGRAMS.indexOf(program));
        List<RivalStoreProcess> nodes = new ArrayList<>();
        boolean ready = false;
        try {
            for (int node = 0; node < StoreCluster.NODES; node++) {
                nodes.add(launch(
                        "rival-node.sh",
                        program,
                        variables,
                        folder.resolve("node" + node),
                        firstPort + node,
                        List.of()));
            }
            for (RivalStoreProcess node : nodes) {
                node.awaitBucket(program);
            }
            ready = true;
            return new StoreCluster(nodes);
        } finally {
            if (!ready) {
                new StoreCluster(nodes).close();
            }
        }
    }

    /** Starts the separate services of Anvil, which a script runs like a rival. */
    static StoreCluster startServices(Path checkout, Map<String, String> variables, Path folder)
            throws IOException, InterruptedException {
        Map<String, String> all = new HashMap<>(variables);
        all.put(
                "BENCH_JAVA",
                Path.of(System.getProperty("java.home"), "bin", "java").toString());
        int port = FIRST_PORT + PORTS_PER_CLUSTER * (1 + CLUSTER_PROGRAMS.size());
        RivalStoreProcess services = launch("services.sh", checkout.toString(), all, folder, port, List.of());
        boolean ready = false;
        try {
            services.awaitBucket("Anvil");
            StartTimer.awaitWritable(services);
            ready = true;
            return new StoreCluster(List.of(services));
        } finally {
            if (!ready) {
                services.close();
            }
        }
    }

    private static RivalStoreProcess launch(
            String script, String program, Map<String, String> variables, Path folder, int port, List<Path> drives)
            throws IOException {
        Files.createDirectories(folder);
        ProcessBuilder shell = new ProcessBuilder(
                "/bin/sh",
                "-c",
                script(script),
                "rival",
                program,
                folder.toString(),
                String.valueOf(port),
                ACCESS_KEY,
                SECRET_KEY);
        drives.forEach(drive -> shell.command().add(drive.toString()));
        shell.environment().putAll(variables);
        shell.redirectErrorStream(true).redirectOutput(folder.resolve("log").toFile());
        return new RivalStoreProcess(
                folder,
                shell.start(),
                new S3BenchmarkCommand.Target(
                        URI.create((variables.containsKey(CERTIFICATES) ? "https" : "http") + "://127.0.0.1:" + port),
                        CompareStoresCommand.BUCKET,
                        ACCESS_KEY,
                        SECRET_KEY,
                        "",
                        "us-east-1"));
    }

    @Override
    public S3BenchmarkCommand.Target target() {
        return target;
    }

    @Override
    public void stop() throws IOException, InterruptedException {
        processes().forEach(ProcessHandle::destroy);
        if (!process.waitFor(START_TIMEOUT_NANOS, TimeUnit.NANOSECONDS)) {
            throw new IOException("the store at " + target + " does not stop: " + lastLine());
        }
    }

    @Override
    public List<ProcessHandle> processes() {
        return StoreProcess.withDescendants(process.toHandle());
    }

    private void awaitBucket(String program) throws IOException, InterruptedException {
        long end = System.nanoTime() + START_TIMEOUT_NANOS;
        while (true) {
            try (S3Session session = new S3Session(target)) {
                session.createBucket();
                return;
            } catch (IOException e) {
                if (process.waitFor(POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS) || System.nanoTime() > end) {
                    throw new IOException(program + " does not start: " + lastLine(), e);
                }
            }
        }
    }

    private String lastLine() throws IOException {
        List<String> lines = Files.readAllLines(folder.resolve("log"), StandardCharsets.ISO_8859_1);
        return lines.isEmpty() ? "it printed nothing" : lines.getLast();
    }

    private static String random(int bytes) {
        byte[] random = new byte[bytes];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    private static String script(String name) throws IOException {
        try (InputStream script = RivalStoreProcess.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(script, name).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().waitFor();
        StoreProcess.deleteFolder(folder);
    }
}
