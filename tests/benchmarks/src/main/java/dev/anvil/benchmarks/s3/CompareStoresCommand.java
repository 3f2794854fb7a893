package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code anvil bench compare}: loads Anvil and other stores in turn and prints the medians. */
@Command(
        name = "compare",
        mixinStandardHelpOptions = true,
        description = {
            "Compares Anvil with other S3 stores on this machine.",
            "",
            "Starts Anvil and those of minio, weed (SeaweedFS), rustfs and garage that are on the PATH, each with six"
                    + " folders as drives. Measures their first minute, warms them up, loads all in turn, several"
                    + " times, and prints the medians and the ratios. Takes about five minutes for each store."
        },
        footer = {"", "Examples:", "  anvil bench compare --workload put,get", "  anvil bench compare --cluster"})
public final class CompareStoresCommand implements Callable<Integer> {
    static final String BUCKET = "anvil-bench";

    /** Some stores fail now and then when a copied object is overwritten at the same time. */
    private static final int MIN_REQUESTS_PER_FAILURE = 100;

    /** After the last load, the stores still delete objects in the background. */
    private static final long IDLE_AFTER_MILLIS = 30_000;

    private static final long IDLE_MILLIS = 30_000;
    private static final Duration NODE_LOSS_TIME = Duration.ofSeconds(30);
    private static final Pattern PROPORTIONAL_SIZE = Pattern.compile("^Pss: +([0-9]+) kB", Pattern.MULTILINE);

    /** Workloads that use the same objects. */
    private record Group(String size, int clients, int keys, List<Workload> workloads) {
        String describe(Workload workload) {
            return workload + " " + size + ", " + clients + " clients";
        }
    }

    private static final Group FIRST_PUTS = new Group("4KiB", 16, 2_000, List.of(Workload.put));

    private static final Group SMALL_OBJECTS = new Group(
            "4KiB",
            32,
            2_000,
            List.of(Workload.put, Workload.get, Workload.head, Workload.list, Workload.copy, Workload.delete));

    /** A store is warm when a pass over the small objects is within this factor of the fastest one before. */
    private static final double WARM_FACTOR = 1.05;

    private static final List<Group> GROUPS = List.of(
            SMALL_OBJECTS,
            new Group("1MiB", 16, 64, List.of(Workload.mixed)),
            new Group("64MiB", 4, 8, List.of(Workload.put, Workload.get, Workload.multipart)),
            new Group("50MiB", 8, 8, List.of(Workload.getpart)));

    private final String path;
    private final String anvil;
    /** The results of each store by the description of the row. */
    private final Map<String, Map<String, List<Double>>> results = new LinkedHashMap<>();

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--data",
            split = ",",
            description =
                    "Folder of a running instance of Anvil, instead of a new one. Further ones are compared with the"
                            + " first.")
    private List<Path> instances = new ArrayList<>();

    @Option(
            names = "--workload",
            split = ",",
            defaultValue = "put,get,head,list,copy,delete,mixed,multipart,getpart",
            description = "Of ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
    private List<Workload> workloads = new ArrayList<>();

    @Option(names = "--rounds", defaultValue = "3", description = "Rounds over all stores. Default: ${DEFAULT-VALUE}.")
    private int rounds = 3;

    @Option(names = "--duration", defaultValue = "5s", description = "Of each workload. Default: ${DEFAULT-VALUE}.")
    private String duration = "5s";

    @Option(
            names = "--warm-up",
            defaultValue = "6",
            description =
                    "The maximum number of passes over the small objects before the rounds. The first one is shown as"
                            + " the first minute. Default: ${DEFAULT-VALUE}.")
    private int warmUpPasses = 6;

    @Option(
            names = "--cluster",
            description =
                    "Compare three nodes of Anvil, MinIO and Garage, with two drives each: first healthy, then with one"
                            + " node killed. The nodes of Anvil and MinIO listen on all interfaces.")
    private boolean cluster;

    public CompareStoresCommand() {
        this(System.getenv().getOrDefault("PATH", ""), System.getenv().getOrDefault("ANVIL_COMMAND", "anvil"));
    }

    /**
     * @param path the folders in which the programs of the other stores are searched
     * @param anvil the command {@code anvil}
     */
    CompareStoresCommand(String path, String anvil) {
        this.path = path;
        this.anvil = anvil;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (cluster && !instances.isEmpty()) {
            throw new ParameterException(commandLine(), "--cluster kills a node, so it starts its own: omit --data");
        }
        Map<String, StoreProcess> stores = new LinkedHashMap<>();
        Path folder = Files.createTempDirectory(
                (instances.isEmpty() ? Path.of("anvil-data") : instances.getFirst())
                        .toAbsolutePath()
                        .getParent(),
                "anvil-bench-");
        // Also after Ctrl-C, because the new instance of Anvil runs in the background.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> close(stores, folder)));
        try {
            for (Path instance : instances) {
                stores.put(instance.getFileName().toString(), running(instance));
            }
            if (instances.isEmpty()) {
                printProgress("starting anvil");
                stores.put(
                        "anvil",
                        cluster
                                ? AnvilProcess.startCluster(anvil, folder.resolve("anvil"))
                                : AnvilProcess.start(anvil, folder.resolve("anvil")));
                measureStart("anvil", stores.get("anvil"));
            }
            for (String program : cluster ? RivalStoreProcess.CLUSTER_PROGRAMS : RivalStoreProcess.PROGRAMS) {
                if (RivalStoreProcess.isOnPath(program, path)) {
                    printProgress("starting " + program);
                    stores.put(
                            program,
                            cluster
                                    ? RivalStoreProcess.startCluster(program, path, folder.resolve(program))
                                    : RivalStoreProcess.start(program, path, folder.resolve(program)));
                    measureStart(program, stores.get(program));
                }
            }
            for (Map.Entry<String, StoreProcess> store : stores.entrySet()) {
                warmUp(store.getKey(), store.getValue());
            }
            measureLoad(stores, false);
            measureIdle(stores);
            print("requests per second", List.copyOf(stores.keySet()));
            if (cluster) {
                results.clear();
                measureNodeLoss(stores);
                measureLoad(stores, true);
                print("with one of three nodes dead", List.copyOf(stores.keySet()));
            }
            return 0;
        } finally {
            close(stores, folder);
        }
    }

    /** Ends all stores. Does nothing if it was called before. */
    private synchronized void close(Map<String, StoreProcess> stores, Path folder) {
        if (!Files.exists(folder)) {
            return;
        }
        stores.forEach((name, store) -> {
            try {
                store.close();
            } catch (IOException e) {
                printProgress(name + " cannot be stopped: " + e.getMessage());
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
        try {
            AnvilProcess.stopAll(anvil, folder.resolve("anvil"));
            StoreProcess.deleteFolder(folder);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            printProgress("cannot delete " + folder + ": " + e.getMessage());
        }
    }

    private StoreProcess running(Path instance) throws IOException {
        try {
            return AnvilProcess.running(instance);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    private void add(String row, String store, double value) {
        results.computeIfAbsent(row, _ -> new LinkedHashMap<>())
                .computeIfAbsent(store, _ -> new ArrayList<>())
                .add(value);
    }

    /** Loads the store directly after its start. Some stores refuse requests for some seconds. */
    private void measureStart(String name, StoreProcess store) throws InterruptedException {
        store.secondsUntilReady().ifPresent(seconds -> add("seconds until ready, new folder", name, seconds));
        try {
            for (WorkloadResult result : run(store.target(), FIRST_PUTS)) {
                add(FIRST_PUTS.describe(result.workload()) + ", first " + duration, name, result.perSecond());
            }
        } catch (IOException e) {
            printProgress(name + " cannot be measured directly after the start: " + e.getMessage());
        }
    }

    /** Loads the store until its speed does not change any more. */
    private void warmUp(String name, StoreProcess store) throws IOException, InterruptedException {
        double previous = 0;
        for (int pass = 1; pass <= warmUpPasses; pass++) {
            printProgress("warming up: " + name + ", pass " + pass);
            List<WorkloadResult> measured = run(store.target(), SMALL_OBJECTS);
            if (pass == 1 && store.secondsUntilReady().isPresent()) {
                measured.forEach(result -> add(
                        result.workload() + " " + SMALL_OBJECTS.size() + ", first minute", name, result.perSecond()));
            }
            double geometricMean = Math.exp(measured.stream()
                    .mapToDouble(result -> Math.log(result.perSecond()))
                    .average()
                    .orElse(Double.NEGATIVE_INFINITY));
            // A pass that is much slower than an earlier one was disturbed, and says nothing about the warm-up.
            if (geometricMean <= previous * WARM_FACTOR && previous <= geometricMean * WARM_FACTOR) {
                return;
            }
            previous = Math.max(previous, geometricMean);
        }
    }

    private void measureNodeLoss(Map<String, StoreProcess> stores) throws IOException, InterruptedException {
        for (Map.Entry<String, StoreProcess> store : stores.entrySet()) {
            printProgress("killing a node of " + store.getKey());
            NodeLoss loss = NodeLoss.measure(store.getValue(), NODE_LOSS_TIME);
            add("longest pause, seconds", store.getKey(), loss.longestPause().toMillis() / 1e3);
            add("failed requests of one client", store.getKey(), loss.failedRequests());
        }
    }

    /** @param mayFail whether a store that fails only lacks results, instead of ending the comparison */
    private void measureLoad(Map<String, StoreProcess> stores, boolean mayFail)
            throws IOException, InterruptedException {
        for (int round = 1; round <= rounds; round++) {
            for (Group group : GROUPS) {
                for (Map.Entry<String, StoreProcess> store : stores.entrySet()) {
                    printProgress("round " + round + " of " + rounds + ": " + store.getKey() + ", " + group.size());
                    try {
                        for (WorkloadResult result : run(store.getValue().target(), group)) {
                            add(group.describe(result.workload()), store.getKey(), result.perSecond());
                        }
                    } catch (IOException e) {
                        if (!mayFail) {
                            throw e;
                        }
                        printProgress(store.getKey() + " cannot be measured: " + e.getMessage());
                    }
                }
            }
        }
    }

    /** Measures the processor time and the memory of the stores that run in known processes. */
    private void measureIdle(Map<String, StoreProcess> stores) throws IOException, InterruptedException {
        if (stores.values().stream().allMatch(store -> store.processes().isEmpty())) {
            return;
        }
        printProgress("measuring the idle stores for a minute");
        Thread.sleep(IDLE_AFTER_MILLIS);
        Map<Long, Long> before = new HashMap<>();
        stores.values().forEach(store -> before.putAll(processorMillis(store)));
        Thread.sleep(IDLE_MILLIS);
        for (Map.Entry<String, StoreProcess> store : stores.entrySet()) {
            long used = 0;
            for (Map.Entry<Long, Long> process :
                    processorMillis(store.getValue()).entrySet()) {
                used += process.getValue() - before.getOrDefault(process.getKey(), 0L);
            }
            add("idle, percent of a core", store.getKey(), 100.0 * used / IDLE_MILLIS);
            add("idle, MiB of memory", store.getKey(), memory(store.getValue()));
        }
    }

    /** Returns the processor time of each process by its id. */
    private static Map<Long, Long> processorMillis(StoreProcess store) {
        return store.processes().stream()
                .collect(Collectors.toMap(
                        ProcessHandle::pid,
                        process -> process.info()
                                .totalCpuDuration()
                                .orElse(Duration.ZERO)
                                .toMillis()));
    }

    private static double memory(StoreProcess store) {
        return store.processes().stream()
                .mapToDouble(CompareStoresCommand::mebibytes)
                .sum();
    }

    /** Returns the memory of the process, with its part of the memory that it shares with others. */
    private static double mebibytes(ProcessHandle process) {
        try {
            Matcher size = PROPORTIONAL_SIZE.matcher(
                    Files.readString(Path.of("/proc", String.valueOf(process.pid()), "smaps_rollup")));
            return size.find() ? Long.parseLong(size.group(1)) / 1024.0 : 0;
        } catch (IOException _) {
            // The process has ended.
            return 0;
        }
    }

    private List<WorkloadResult> run(S3BenchmarkCommand.Target store, Group group)
            throws IOException, InterruptedException {
        List<Workload> selected =
                group.workloads().stream().filter(workloads::contains).toList();
        List<WorkloadResult> results = new ArrayList<>();
        if (selected.isEmpty()) {
            return results;
        }
        S3BenchmarkCommand.Load load = new S3BenchmarkCommand.Load(
                QuantityParser.bytes(group.size()), group.clients(), QuantityParser.duration(duration), group.keys());
        try (S3Session session = new S3Session(store)) {
            WorkloadRunner runner = new WorkloadRunner(session, load, null);
            runner.prepare(selected);
            for (Workload workload : selected) {
                if (workload.needsObjects()) {
                    // Otherwise a store with slow puts would have fewer objects, and its listings shorter pages.
                    runner.putMissingObjects();
                }
                WorkloadResult result = runner.run(workload);
                if (result.failures() > 0) {
                    printProgress(store + " failed: " + result.line());
                }
                if (result.failures() * MIN_REQUESTS_PER_FAILURE
                        > result.micros().getTotalCount()) {
                    throw new IOException(store + " fails too often to be measured");
                }
                results.add(result);
            }
            runner.cleanUp();
        }
        return results;
    }

    private void print(String title, List<String> stores) {
        PrintWriter out = commandLine().getOut();
        out.printf("%-32s", title);
        for (String store : stores) {
            out.printf(" %16s", store);
        }
        out.println();
        results.forEach((row, byStore) -> {
            out.printf("%-32s", row);
            double first = median(byStore.getOrDefault(stores.getFirst(), List.of()));
            out.printf(Locale.ROOT, " %16.1f", first);
            for (String other : stores.subList(1, stores.size())) {
                double value = median(byStore.getOrDefault(other, List.of()));
                out.print(cell(first, value));
            }
            out.println();
        });
        out.println("In brackets: the value of " + stores.getFirst() + " divided by that of the store.");
        out.flush();
    }

    static String cell(double first, double value) {
        if (Double.isNaN(value)) {
            return " %16s".formatted("-");
        }
        return value == 0
                ? String.format(Locale.ROOT, " %8.1f (    -)", value)
                : String.format(Locale.ROOT, " %8.1f (%5.2f)", value, first / value);
    }

    private static double median(List<Double> values) {
        if (values.isEmpty()) {
            return Double.NaN;
        }
        List<Double> sorted = values.stream().sorted().toList();
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    }

    private void printProgress(String message) {
        PrintWriter err = commandLine().getErr();
        err.println(message);
        err.flush();
    }

    private picocli.CommandLine commandLine() {
        return java.util.Objects.requireNonNull(spec).commandLine();
    }
}
