package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code anvil bench compare}: measures Anvil and other stores in turn. ADR 60 explains the method. */
@Command(
        name = "compare",
        mixinStandardHelpOptions = true,
        description = {
            "Compares Anvil with other S3 stores on this machine.",
            "",
            "Starts Anvil and those of minio, weed (SeaweedFS), rustfs and garage that are on the PATH, each with six"
                    + " folders as drives. Measures starts, memory, rates, response times and a steady state, and"
                    + " prints Markdown tables. Takes about 17 minutes for each store."
        },
        footer = {
            "",
            "Examples:",
            "  anvil bench compare --quick --chart comparison.svg",
            "  anvil bench compare --part steady --steady-state 30m --rivals weed",
            "  anvil bench compare --part load --disks /mnt/d{1..6}",
            "  anvil bench compare --part disks,clients --rivals minio",
            "  anvil bench compare --cluster --workload put,get --delay 20"
        })
public final class CompareStoresCommand implements Callable<Integer> {
    static final String BUCKET = "anvil-bench";

    private static final Duration NODE_LOSS_TIME = Duration.ofSeconds(30);
    private static final Duration CLIENT_TIME = Duration.ofSeconds(16);
    private static final Duration IDLE_TIME = Duration.ofSeconds(60);
    private static final Duration QUICK_IDLE_TIME = Duration.ofSeconds(30);
    private static final LoadComparison.Plan FULL =
            new LoadComparison.Plan(List.of(Workload.values()), Duration.ofSeconds(5), 3, 6, 2_000);
    private static final LoadComparison.Plan QUICK = new LoadComparison.Plan(
            List.of(Workload.put, Workload.get, Workload.head, Workload.list, Workload.copy, Workload.delete),
            Duration.ofSeconds(2),
            1,
            0,
            1_000);

    private enum Part {
        start,
        load,
        steady,
        disks,
        clients
    }

    /** Measures a store that it starts itself. */
    private interface Measurement {
        void run(String store) throws IOException, InterruptedException;
    }

    private final String path;
    private final String anvil;
    private final Path proc;
    private final ComparisonChart chart = new ComparisonChart();
    private boolean complete = true;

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
            names = "--quick",
            description = "Take about five minutes with three rivals: one short round of the main workloads, without"
                    + " a warm-up, the steady state, the loss of a node or the largest numbers of clients.")
    private boolean quick;

    @Option(
            names = "--part",
            split = ",",
            description =
                    "Of ${COMPLETION-CANDIDATES}. Default: the first three; with --data, only load. With --cluster, load omits the loss of a node.")
    private List<Part> parts = new ArrayList<>();

    @Option(names = "--rivals", split = ",", description = "Of minio, weed, rustfs, garage. Default: all on the PATH.")
    private List<String> rivals = new ArrayList<>();

    @Option(names = "--workload", split = ",", description = "Of ${COMPLETION-CANDIDATES}. Default: all.")
    private List<Workload> workloads = new ArrayList<>();

    @Option(names = "--rounds", description = "How often starts and workloads are measured. Default: 3.")
    private @Nullable Integer rounds;

    @Option(
            names = "--duration",
            converter = DurationConverter.class,
            description = "Of each workload. Default: 5s, and 16s for idle or slow clients.")
    private @Nullable Duration duration;

    @Option(
            names = "--warm-up",
            description = "The maximum number of passes over the small objects before the rounds; the others get half"
                    + " as many. The first one is shown as the first minute. Default: 6.")
    private @Nullable Integer warmUpPasses;

    @Option(
            names = "--steady-state",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Length of the steady state of each store. Anvil's history lasts a tenth of it, and space is"
                    + " reclaimed 30 seconds later. Default: 10m.")
    private Duration steadyLength = Duration.ofMinutes(10);

    @Option(
            names = "--disks",
            paramLabel = "DIR",
            arity = "1..*",
            split = ",",
            description = "Six folders on separate disks, for the drives of all stores. Anvil then keeps three standbys"
                    + " of its catalogue, as it does in production. Without them, the part disks uses a model."
                    + " That part needs root.")
    private List<Path> disks = new ArrayList<>();

    @Option(names = "--chart", paramLabel = "FILE", description = "Also draw rates, starts and memory as an SVG image.")
    private @Nullable Path chartFile;

    @Option(
            names = "--cluster",
            description =
                    "Compare three nodes of Anvil, MinIO and Garage, with two drives each: first healthy, then with one"
                            + " node killed. As root, the nodes get a network of their own; otherwise other"
                            + " machines can reach them.")
    private boolean cluster;

    @Option(
            names = "--services",
            description = "With --cluster: run Anvil as separate services with three storage nodes, and kill none. It"
                    + " needs a checkout and the programs of PostgreSQL.")
    private boolean services;

    @Option(
            names = "--delay",
            paramLabel = "MS",
            description = "Milliseconds that a round trip between two nodes of --cluster takes.")
    private int delayMillis;

    @Option(
            names = "--tls",
            description = "Use HTTPS, with which MinIO also encrypts between its nodes. Omits the other rivals.")
    private boolean tls;

    @Option(
            names = "--rows",
            split = ",",
            description = "For the part disks, of ${COMPLETION-CANDIDATES}. Default: all.")
    private Set<DiskComparison.Rows> diskRows = EnumSet.allOf(DiskComparison.Rows.class);

    @Option(
            names = "--slowdown",
            paramLabel = "FACTOR",
            description = "Slow the modelled disks down and multiply the rates, if the processors cannot drive them.")
    private int slowdown = 1;

    public CompareStoresCommand() {
        this(
                System.getenv().getOrDefault("PATH", ""),
                System.getenv().getOrDefault("ANVIL_COMMAND", "anvil"),
                Path.of("/proc"));
    }

    /**
     * @param path the folders in which the programs of the other stores are searched
     * @param anvil the command {@code anvil}
     * @param proc the folder that shows the load of the machine
     */
    CompareStoresCommand(String path, String anvil, Path proc) {
        this.proc = proc;
        this.path = path;
        this.anvil = anvil;
    }

    static final class DurationConverter implements CommandLine.ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            return QuantityParser.duration(text);
        }
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        checkOptions();
        long began = System.nanoTime();
        Path data = instances.isEmpty() ? Path.of("anvil-data") : instances.getFirst();
        StoreLauncher launcher = new StoreLauncher(
                anvil,
                path,
                rivals.isEmpty() ? knownRivals() : rivals,
                Objects.requireNonNull(data.toAbsolutePath().getParent()),
                disks);
        // Also after Ctrl-C, because the new instance of Anvil runs in the background.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> launcher.interrupt(this::printProgress)));
        try {
            List<String> names = new ArrayList<>();
            instances.forEach(instance -> names.add(instance.getFileName().toString()));
            if (instances.isEmpty()) {
                names.add(StoreLauncher.ANVIL);
            }
            if (includes(Part.start) || cluster) {
                printProgress("preparing Anvil");
                launcher.prepareAnvil();
            }
            if (cluster) {
                launcher.useClusterNetwork(Duration.ofMillis(delayMillis));
            }
            if (tls) {
                launcher.useTls();
            }
            names.addAll(launcher.rivals());
            if (cluster) {
                compareClusters(launcher, names);
            } else if (includes(Part.start) || includes(Part.load)) {
                compare(launcher, names);
            }
            if (includes(Part.steady)) {
                SteadyState steady = new SteadyState(names, steadyLength, proc, this::printProgress);
                oneAtATime(
                        launcher,
                        names,
                        name -> print(steady.measure(launcher, name).markdown()));
                print(steady.markdown());
            }
            if (includes(Part.disks)) {
                compareDisks(launcher, names);
            }
            if (includes(Part.clients)) {
                compareClients(launcher, names);
            }
        } finally {
            launcher.close(this::printProgress);
        }
        printProgress(
                "finished after " + Duration.ofNanos(System.nanoTime() - began).toSeconds() + " seconds");
        return complete ? 0 : 1;
    }

    private void checkOptions() {
        require(!cluster || instances.isEmpty(), "--cluster kills a node, so it starts its own: omit --data");
        require(
                startsSingleNodes() || (disks.isEmpty() && parts.stream().allMatch(Part.load::equals)),
                "--disks and all parts but load need new, single nodes: omit --data and --cluster");
        require(
                delayMillis == 0 || (delayMillis > 0 && cluster),
                "--delay takes a positive number, and needs --cluster");
        require(
                !services || (cluster && !tls && delayMillis == 0),
                "--services needs --cluster, without --tls or --delay");
        require(!tls || instances.isEmpty(), "--tls starts its own instance: omit --data");
        require(
                slowdown == 1 || (slowdown > 1 && disks.isEmpty()),
                "--slowdown takes a positive number, and applies only to the model: omit --disks");
        require(
                disks.isEmpty()
                        || (disks.size() == StoreProcess.DRIVES
                                && disks.stream().allMatch(Files::isDirectory)),
                "--disks takes six existing folders, not " + disks);
        require(plan().rounds() > 0, "--rounds must be at least 1");
        require(
                chartFile == null || includes(Part.start) || includes(Part.load),
                "--chart needs the part start or load");
        for (String rival : rivals) {
            require(knownRivals().contains(rival), "--rivals takes some of " + knownRivals() + ", not " + rival);
            require(RivalStoreProcess.isOnPath(rival, path), rival + " is not on the PATH");
        }
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(commandLine(), message);
        }
    }

    private List<String> knownRivals() {
        if (tls) {
            return List.of("minio");
        }
        return cluster ? RivalStoreProcess.CLUSTER_PROGRAMS : RivalStoreProcess.PROGRAMS;
    }

    private boolean startsSingleNodes() {
        return !cluster && instances.isEmpty();
    }

    private boolean includes(Part part) {
        if (!parts.isEmpty()) {
            return parts.contains(part);
        }
        return switch (part) {
            case start -> startsSingleNodes();
            case load -> true;
            case steady -> startsSingleNodes() && !quick;
            case disks, clients -> false;
        };
    }

    private LoadComparison.Plan plan() {
        LoadComparison.Plan defaults = quick ? QUICK : FULL;
        return new LoadComparison.Plan(
                workloads.isEmpty() ? defaults.workloads() : workloads,
                Objects.requireNonNullElse(duration, defaults.duration()),
                Objects.requireNonNullElse(rounds, defaults.rounds()),
                Objects.requireNonNullElse(warmUpPasses, defaults.warmUpPasses()),
                defaults.smallObjects());
    }

    private void compare(StoreLauncher launcher, List<String> names) throws IOException, InterruptedException {
        ResultTable costs = new ResultTable("Start and memory", names);
        StartTimer timer = new StartTimer(launcher, costs);

        Map<String, StoreProcess> stores = startAll(launcher, timer);
        try {
            if (includes(Part.start)) {
                printProgress("leaving the stores idle for " + idleTime().toSeconds() + " seconds");
                Thread.sleep(idleTime());
                stores.forEach((name, store) ->
                        costs.add(ResourceUsage.MEMORY_AFTER_START, name, ResourceUsage.memory(store)));
            }
            if (includes(Part.load)) {
                LoadComparison load = loadComparison(disks.isEmpty() ? "" : ", six disks", names);
                load.warmUp(stores, startsSingleNodes());
                complete &= load.measure(stores);
                print(load.markdown());
                load.addTo(chart);
                measureIdle(stores, costs);
            }
            for (StoreProcess store : stores.values()) {
                store.setPaused(true);
            }
            for (Map.Entry<String, StoreProcess> store : stores.entrySet()) {
                if (includes(Part.start)) {
                    try {
                        repeatStarts(timer, store.getKey(), store.getValue());
                    } catch (IOException e) {
                        reportFailure(store.getKey(), e);
                    }
                }
                launcher.remove(store.getKey());
            }
        } finally {
            // A failure near the end must not lose the results of many minutes.
            finish(costs);
        }
    }

    private void finish(ResultTable costs) throws IOException {
        print(costs.markdown());
        Set<String> drawn =
                Set.of(StartTimer.NEW_FOLDER, ResourceUsage.MEMORY_AFTER_START, ResourceUsage.MEMORY_AFTER_LOAD);
        chart.add(costs.title() + " (less is better)", costs, drawn::contains);
        if (chartFile != null) {
            Files.writeString(chartFile, chart.svg());
        }
    }

    private Duration idleTime() {
        return quick ? QUICK_IDLE_TIME : IDLE_TIME;
    }

    private void measureIdle(Map<String, StoreProcess> stores, ResultTable costs)
            throws IOException, InterruptedException {
        if (stores.values().stream().anyMatch(store -> !store.processes().isEmpty())) {
            printProgress("leaving the stores idle for " + idleTime().toSeconds() + " seconds");
            ResourceUsage.measureIdle(stores, idleTime(), proc, costs);
        }
    }

    /** Anvil starts last, because its JVM would still be compiling during the starts of the others. */
    private Map<String, StoreProcess> startAll(StoreLauncher launcher, StartTimer timer)
            throws IOException, InterruptedException {
        SequencedMap<String, StoreProcess> stores = new LinkedHashMap<>();
        for (Path instance : instances) {
            stores.put(instance.getFileName().toString(), running(instance));
        }
        for (String name : launcher.rivals()) {
            stores.put(name, start(launcher, timer, name));
        }
        if (instances.isEmpty()) {
            stores.putFirst(StoreLauncher.ANVIL, start(launcher, timer, StoreLauncher.ANVIL));
        }
        return stores;
    }

    private StoreProcess start(StoreLauncher launcher, StartTimer timer, String name)
            throws IOException, InterruptedException {
        printProgress("starting " + name);
        StoreProcess store = timer.startNew(name);
        launcher.awaitRedundancy(store);
        return store;
    }

    private void repeatStarts(StartTimer timer, String name, StoreProcess running)
            throws IOException, InterruptedException {
        printProgress("restarting " + name);
        running.setPaused(false);
        StartTimer.awaitWritable(running);
        StoreProcess store = running;
        for (int round = 1; round <= plan().rounds(); round++) {
            store = timer.restart(name, store);
        }
        timer.launcher().remove(name);
        for (int round = 1; round <= plan().rounds(); round++) {
            // The first start with a new folder was the one before the load.
            if (round > 1) {
                timer.startNew(name);
                timer.launcher().remove(name);
            }
            if (name.equals(StoreLauncher.ANVIL)) {
                timer.startEphemeral();
            }
        }
    }

    private LoadComparison loadComparison(String setup, List<String> names) {
        String title = "Requests per second" + setup + (tls ? ", HTTPS" : "")
                + (plan().warmUpPasses() == 0 ? ", without a warm-up" : "");
        return new LoadComparison(title, plan(), names, proc, this::printProgress);
    }

    /** Anvil starts last, so that its compilers are not at work during the first minute of the others. */
    private void compareClusters(StoreLauncher launcher, List<String> names) throws IOException, InterruptedException {
        LoadComparison healthy = loadComparison(services ? ", separate services" : ", three nodes", names);
        LoadComparison degraded = loadComparison(", one node dead", names);
        ResultTable losses = new ResultTable("One of three nodes is killed", names);
        ResultTable costs = new ResultTable("Memory", names);
        SequencedMap<String, StoreProcess> stores = new LinkedHashMap<>();
        for (String name : names.reversed()) {
            printProgress("starting " + name);
            try {
                StoreProcess store = services && name.equals(StoreLauncher.ANVIL)
                        ? launcher.startServices()
                        : launcher.startCluster(name);
                healthy.warmUp(name, store, true, stores.values());
                stores.putFirst(name, store);
            } catch (IOException e) {
                reportFailure(name, e);
                launcher.remove(name);
            }
        }
        complete &= healthy.measure(stores);
        if (!quick && !services && parts.isEmpty()) {
            measureIdle(stores, costs);
            for (Map.Entry<String, StoreProcess> store : stores.entrySet()) {
                printProgress("killing a node of " + store.getKey());
                try {
                    NodeLoss loss = NodeLoss.measure(store.getValue(), NODE_LOSS_TIME);
                    losses.add(
                            "longest pause, seconds",
                            store.getKey(),
                            loss.longestPause().toMillis() / 1e3);
                    losses.add("failed requests of one client", store.getKey(), loss.failedRequests());
                } catch (IOException e) {
                    reportFailure(store.getKey(), e);
                }
            }
            // Here, a store that fails is a result.
            degraded.measure(stores);
        }
        print(healthy.markdown() + losses.markdown() + degraded.markdown());
        print("Round trips between the nodes were delayed by " + delayMillis + " ms. "
                + (tls
                        ? "All stores encrypt that traffic."
                        : "Anvil and Garage encrypt that traffic, MinIO only with --tls.")
                + "\n\n");
        healthy.addTo(chart);
        finish(costs);
    }

    private void compareDisks(StoreLauncher launcher, List<String> names) throws IOException, InterruptedException {
        DiskComparison comparison = new DiskComparison(
                new DiskComparison.Plan(diskRows, plan().duration(), slowdown),
                launcher,
                names,
                proc,
                this::printProgress);
        oneAtATime(launcher, names, name -> print(comparison.measure(name)));
        print(comparison.markdown());
    }

    private void compareClients(StoreLauncher launcher, List<String> names) throws IOException, InterruptedException {
        ClientComparison comparison = new ClientComparison(
                quick ? ClientComparison.QUICK : ClientComparison.ALL,
                Objects.requireNonNullElse(duration, CLIENT_TIME),
                names,
                proc,
                this::printProgress);
        oneAtATime(launcher, names, name -> comparison.measure(name, launcher.startReady(name, Map.of())));
        print(comparison.markdown());
    }

    /** Each store is removed before the next one starts, so that each pays for its own background work. */
    private void oneAtATime(StoreLauncher launcher, List<String> names, Measurement measurement)
            throws IOException, InterruptedException {
        for (String name : names) {
            printProgress("starting " + name);
            try {
                measurement.run(name);
            } catch (IOException e) {
                reportFailure(name, e);
            }
            launcher.remove(name);
        }
    }

    private StoreProcess running(Path instance) throws IOException {
        try {
            return AnvilProcess.running(instance);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    /** The comparison continues with the other stores, and ends with the exit code 1. */
    private void reportFailure(String store, IOException failure) {
        printProgress(store + " cannot be measured: " + failure.getMessage());
        complete = false;
    }

    private void print(String markdown) {
        PrintWriter out = commandLine().getOut();
        out.print(markdown);
        out.flush();
    }

    private void printProgress(String message) {
        PrintWriter err = commandLine().getErr();
        err.println(message);
        err.flush();
    }

    private CommandLine commandLine() {
        return Objects.requireNonNull(spec).commandLine();
    }
}
