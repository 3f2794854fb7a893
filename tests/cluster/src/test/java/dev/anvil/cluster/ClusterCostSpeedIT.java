package dev.anvil.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.PGConnection;

/**
 * Measures what a put and a get cost in a cluster of three nodes with four drives each, for ADR 61. Messages and
 * bytes are the kernel's counters of the TCP connections, which {@code ss} prints. The cost of the idle cluster is
 * subtracted.
 */
@Timeout(1800)
@RunsIn(Level.BY_HAND)
class ClusterCostSpeedIT {
    private static final int NODES = 3;
    private static final Duration EACH = Duration.ofSeconds(Integer.getInteger("anvil.cost.seconds", 8));
    private static final int WARM_UP_ROUNDS = Integer.getInteger("anvil.cost.warm-up-rounds", 5);
    private static final Pattern SOCKET = Pattern.compile(":(\\d+) +\\S+:(\\d+) +users:\\(\\(\"java\",pid=(\\d+),");

    /** The unit of the times in {@code /proc/PID/stat}, which is the same on all machines with Linux. */
    private static final long MICROS_PER_TICK = 10_000;

    private enum Cost {
        NODE_MESSAGES,
        NODE_BYTES,
        DATABASE_MESSAGES,
        DATABASE_BYTES,
        ENTRY_CPU,
        OTHERS_CPU,
        DATABASE_CPU
    }

    /** A counter of one socket or process. */
    private record Counter(Cost cost, String source) {}

    /** The sums of the counters during the given number of requests. */
    private record Usage(Map<Cost, Long> sums, double seconds, long requests) {
        double perSecond(Cost cost) {
            return sums.getOrDefault(cost, 0L) / seconds;
        }

        double perRequest(Cost cost, Usage idle) {
            return Math.max(0, perSecond(cost) - idle.perSecond(cost)) * seconds / requests;
        }
    }

    @TempDir
    private Path folder;

    private final List<ClusterNode> nodes = new ArrayList<>();
    private EmbeddedPostgres postgres;
    private ProcessHandle postmaster;

    @BeforeEach
    void start() throws Exception {
        postgres = ClusterDatabases.start();
        try (Connection connection = postgres.getPostgresDatabase().getConnection()) {
            postmaster = ProcessHandle.of(connection.unwrap(PGConnection.class).getBackendPID())
                    .flatMap(ProcessHandle::parent)
                    .orElseThrow();
        }
        Map<String, String> environment = new HashMap<>(
                ClusterDatabases.settings("127.0.0.1", postgres.getPort(), "cost-1", "three nodes share this secret"));
        // The defaults of `anvil up` instead of the small limits of tests. No compiler thread ends with its CPU time.
        environment.put(
                "ANVIL_JAVA_OPTS",
                "-XX:-UseDynamicNumberOfCompilerThreads " + System.getProperty("anvil.cost.jvm", ""));
        environment.put("ANVIL_DATABASE_POOL_SIZE", "16");
        for (int i = 1; i <= NODES; i++) {
            nodes.add(new ClusterNode(folder.resolve("node-" + i), environment, "--drives", "4"));
        }
        String all = nodes.stream().map(ClusterNode::clusterAddress).collect(Collectors.joining(","));
        nodes.forEach(node -> node.set("BOOTSTRAP_ADDRS", all));
        nodes.forEach(ClusterNode::launch);
        nodes.forEach(ClusterNode::awaitReady);
        Waiting.until(
                "all nodes are up",
                Duration.ofSeconds(30),
                () -> nodes.getFirst().counts().equals(Map.of("up", (long) NODES)));
    }

    @AfterEach
    void stop() throws IOException {
        nodes.parallelStream().forEach(ClusterNode::close);
        postgres.close();
    }

    @Test
    void costOfAPutAndAGet() throws IOException {
        Usage idleAtFirst = measureIdle();
        BenchBucket small = new BenchBucket(nodes.getFirst(), "small", 300, 4 << 10).upload();
        BenchBucket large = new BenchBucket(nodes.getFirst(), "large", 12, 16 << 20).upload();
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            var _ = small.run("put,get", 32, EACH);
            var _ = large.run("put,get", 4, Duration.ofSeconds(1));
        }

        Map<String, Usage> rows = new LinkedHashMap<>();
        for (String workload : List.of("put", "get")) {
            rows.put(workload + " 4 KiB, 1 client", measure(small, workload, 1));
            rows.put(workload + " 4 KiB, 32 clients", measure(small, workload, 32));
            rows.put(workload + " 16 MiB, 4 clients", measure(large, workload, 4));
        }
        // Background work, such as a scrub, can fall into one of the two periods.
        Usage idle = Collections.min(
                List.of(idleAtFirst, measureIdle()),
                Comparator.comparingDouble(usage -> usage.perSecond(Cost.OTHERS_CPU)));

        print(rows, idle, "messages between nodes | their bytes | messages with PostgreSQL | their bytes", 0, 4);
        print(rows, idle, "microseconds on the node of the client | on the two others | in PostgreSQL", 4, 7);
        // Two thirds of the twelve shards of 8+4 are on other nodes, so the large puts show that all sockets were
        // found.
        assertThat(requireNonNull(rows.get("put 16 MiB, 4 clients")).perRequest(Cost.NODE_BYTES, idle))
                .isBetween(0.95 * (16 << 20), 1.1 * (16 << 20));
    }

    private static void print(Map<String, Usage> rows, Usage idle, String heading, int from, int below) {
        List<Cost> costs = List.of(Cost.values()).subList(from, below);
        System.out.println("| request | " + heading + " |");
        System.out.println("| --- ".repeat(1 + costs.size()) + "|");
        rows.forEach((name, usage) -> printRow(name, costs.stream().map(cost -> usage.perRequest(cost, idle))));
        printRow("a second of the idle cluster", costs.stream().map(idle::perSecond));
        System.out.println();
    }

    private static void printRow(String name, Stream<Double> values) {
        System.out.println(values.map(value -> String.format(Locale.ROOT, value < 100 ? "%.1f" : "%,.0f", value))
                .collect(Collectors.joining(" | ", "| " + name + " | ", " |")));
    }

    private Usage measureIdle() throws IOException {
        return measure(() -> {
            LockSupport.parkNanos(EACH.multipliedBy(2).toNanos());
            return 0;
        });
    }

    private Usage measure(BenchBucket bucket, String workload, int clients) throws IOException {
        return measure(() -> requireNonNull(bucket.run(workload, clients, EACH).get(workload))
                .requests());
    }

    private Usage measure(LongSupplier load) throws IOException {
        long began = System.nanoTime();
        Map<Counter, Long> before = counters();
        long requests = load.getAsLong();
        double seconds = (System.nanoTime() - began) / 1e9;
        Map<Cost, Long> sums = new EnumMap<>(Cost.class);
        counters()
                .forEach((counter, value) ->
                        sums.merge(counter.cost(), value - before.getOrDefault(counter, 0L), Long::sum));
        return new Usage(sums, seconds, requests);
    }

    private Map<Counter, Long> counters() throws IOException {
        Map<Counter, Long> counters = new HashMap<>();
        new Tool(folder, Map.of())
                .run("ss", "--tcp", "--numeric", "--info", "--processes", "--oneline")
                .succeeded()
                .output()
                .lines()
                .forEach(line -> addSocket(line, counters));
        for (ClusterNode node : nodes) {
            Cost cost = node.equals(nodes.getFirst()) ? Cost.ENTRY_CPU : Cost.OTHERS_CPU;
            counters.put(new Counter(cost, node.toString()), microsWithoutCompiler(node.pid()));
        }
        postmaster
                .descendants()
                .forEach(process -> process.info()
                        .totalCpuDuration()
                        .ifPresent(cpu -> counters.put(
                                new Counter(Cost.DATABASE_CPU, process.toString()), cpu.toNanos() / 1_000)));
        return counters;
    }

    /** Both ends of a connection between nodes are listed, so each end counts what it has sent. */
    private void addSocket(String line, Map<Counter, Long> counters) {
        Matcher socket = SOCKET.matcher(line);
        if (!socket.find() || nodes.stream().noneMatch(node -> node.pid() == Long.parseLong(socket.group(3)))) {
            return;
        }
        String ports = socket.group(1) + "-" + socket.group(2);
        if (Integer.parseInt(socket.group(2)) == postgres.getPort()) {
            counters.put(
                    new Counter(Cost.DATABASE_MESSAGES, ports),
                    field(line, "data_segs_out") + field(line, "data_segs_in"));
            counters.put(
                    new Counter(Cost.DATABASE_BYTES, ports), field(line, "bytes_sent") + field(line, "bytes_received"));
        } else if (!isOfAClient(Integer.parseInt(socket.group(1)))) {
            counters.put(new Counter(Cost.NODE_MESSAGES, ports), field(line, "data_segs_out"));
            counters.put(new Counter(Cost.NODE_BYTES, ports), field(line, "bytes_sent") - field(line, "bytes_retrans"));
        }
    }

    private boolean isOfAClient(int port) {
        return nodes.stream()
                .anyMatch(node -> node.s3Endpoint().getPort() == port
                        || node.value("ANVIL_MANAGEMENT").endsWith(":" + port));
    }

    /** Counters that are zero are not printed. */
    private static long field(String line, String name) {
        Matcher field = Pattern.compile(" " + name + ":(\\d+)").matcher(line);
        return field.find() ? Long.parseLong(field.group(1)) : 0;
    }

    /** The compiler of the JVM is still busy after minutes, but not on a server that has run for days. */
    private static long microsWithoutCompiler(long pid) throws IOException {
        Path process = Path.of("/proc", Long.toString(pid));
        long ticks = ticks(Files.readString(process.resolve("stat")));
        try (Stream<Path> threads = Files.list(process.resolve("task"))) {
            for (Path thread : threads.toList()) {
                try {
                    String stat = Files.readString(thread.resolve("stat"));
                    ticks -= stat.contains(" CompilerThre") ? ticks(stat) : 0;
                } catch (IOException _) {
                    // The thread has ended, so it was no compiler.
                }
            }
        }
        return ticks * MICROS_PER_TICK;
    }

    /** Returns the sum of the fields utime and stime. */
    private static long ticks(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", 14);
        return Long.parseLong(fields[11]) + Long.parseLong(fields[12]);
    }
}
