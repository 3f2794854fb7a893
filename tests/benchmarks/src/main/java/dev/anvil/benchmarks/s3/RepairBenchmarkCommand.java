package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code anvil bench repair}: measures the time from the replacement of a drive to full redundancy. */
@Command(
        name = "repair",
        mixinStandardHelpOptions = true,
        description = {
            "Measures the time to full redundancy after the loss of a drive.",
            "",
            "Starts Anvil, and minio if it is on the PATH, with six folders as drives. Stores objects, replaces one"
                    + " drive with an empty one, and waits for the repair, once without and once with clients. Then"
                    + " it destroys two further drives and reads every object."
        },
        footer = {"", "Example, with large objects only:", "  anvil bench repair --small 0"})
public final class RepairBenchmarkCommand implements Callable<Integer> {
    /** The place of the replaced drive in the folder of a store. */
    static final String LOST_DRIVE = "lost";

    private static final int SMALL_BYTES = 4 << 10;
    private static final int LARGE_BYTES = 64 << 20;
    private static final int KEYS_OF_CLIENTS = 500;
    private static final Duration STEP = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofHours(1);

    /** The results of each store by the description of the row. */
    private final Map<String, Map<String, Double>> results = new LinkedHashMap<>();

    private final String path = System.getenv().getOrDefault("PATH", "");
    private @Nullable StoreProcess running;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--small", defaultValue = "20000", description = "Objects of 4 KiB. Default: ${DEFAULT-VALUE}.")
    private int small;

    @Option(names = "--large", defaultValue = "24", description = "Objects of 64 MiB. Default: ${DEFAULT-VALUE}.")
    private int large;

    @Option(
            names = "--clients",
            split = ",",
            defaultValue = "0,16",
            description = "Clients that get and put small objects, for each measurement. Default: ${DEFAULT-VALUE}.")
    private List<Integer> clientCounts = new ArrayList<>();

    @Option(
            names = "--warm-up",
            defaultValue = "90",
            description = "Seconds before the loss. The last third gives the usual rate. Default: ${DEFAULT-VALUE}.")
    private int warmUpSeconds;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (small < 0
                || large < 0
                || Collections.min(clientCounts) < 0
                || (large == 0 && small < 100)
                || warmUpSeconds < 3) {
            throw new ParameterException(
                    commandLine(),
                    "give no negative numbers, at least 1 large or 100 small objects, and at least 3 s of warm-up");
        }
        List<String> names = RivalStoreProcess.isOnPath("minio", path) ? List.of("anvil", "minio") : List.of("anvil");
        Path parent = Files.createTempDirectory(Path.of("").toAbsolutePath(), "anvil-bench-");
        // Also after Ctrl-C or a failure, because Anvil runs in the background.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUp(parent)));
        try {
            for (int clients : clientCounts) {
                for (String name : names) {
                    printProgress(name + ", " + clients + " clients: storing objects");
                    Path folder = parent.resolve(name);
                    measure(name, start(name, folder), folder, clients);
                    stop();
                }
            }
        } finally {
            print(names);
        }
        return 0;
    }

    private synchronized RepairableStore start(String name, Path folder) throws IOException, InterruptedException {
        RepairableStore store = name.equals("anvil")
                ? RepairableAnvil.start(System.getenv().getOrDefault("ANVIL_COMMAND", "anvil"), folder)
                : new RepairableMinio(RivalStoreProcess.start(name, path, folder), folder);
        running = store.process();
        return store;
    }

    private synchronized void stop() throws IOException, InterruptedException {
        if (running != null) {
            running.close();
            running = null;
        }
    }

    private synchronized void cleanUp(Path folder) {
        try {
            stop();
            StoreProcess.deleteFolder(folder);
        } catch (IOException e) {
            printProgress("cannot stop the store and delete " + folder + ": " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void measure(String name, RepairableStore store, Path folder, int clients)
            throws IOException, InterruptedException {
        try (S3Session smallBucket = session(store, "small");
                S3Session largeBucket = session(store, "large");
                S3Session clientBucket = session(store, "clients")) {
            List<WorkloadRunner> stored =
                    List.of(fill(smallBucket, SMALL_BYTES, 16, small), fill(largeBucket, LARGE_BYTES, 4, large));
            WorkloadRunner load = clients == 0 ? null : fill(clientBucket, SMALL_BYTES, clients, KEYS_OF_CLIENTS);
            Map<String, Double> measured = repair(store, load);
            printProgress("reading all objects without two further drives");
            for (Path drive : List.of(folder.resolve(LOST_DRIVE), store.drive(2), store.drive(3))) {
                destroy(drive);
            }
            try {
                for (WorkloadRunner objects : stored) {
                    objects.getAllObjects();
                }
            } catch (IOException e) {
                throw new IOException(name + " has not restored the full redundancy: " + e.getMessage(), e);
            }
            measured.forEach((row, value) -> results.computeIfAbsent(clients + " clients: " + row, _ -> new HashMap<>())
                    .put(name, value));
        }
    }

    private Map<String, Double> repair(RepairableStore store, @Nullable WorkloadRunner load)
            throws IOException, InterruptedException {
        List<WorkloadResult> before = new ArrayList<>();
        long initial = 0;
        for (int second = 0; second < warmUpSeconds; second++) {
            step(load).ifPresent(before::add);
            initial = store.repairProgress();
        }
        printProgress("replacing a drive");
        store.replaceDrive();
        long replaced = System.nanoTime();
        List<WorkloadResult> during = new ArrayList<>();
        int stepsOfRepair = 0;
        long progress = 0;
        Duration began = Duration.ZERO;
        Duration ended = Duration.ZERO;
        Duration now = Duration.ZERO;
        while (!store.isRepaired(progress, now.minus(ended))) {
            if (now.minus(ended).compareTo(TIMEOUT) > 0) {
                throw new IOException("the repair has shown no progress for " + TIMEOUT.toMinutes() + " minutes");
            }
            step(load).ifPresent(during::add);
            long latest = store.repairProgress() - initial;
            now = Duration.ofNanos(System.nanoTime() - replaced);
            if (latest == 0) {
                began = now;
                during.clear();
            } else if (latest != progress) {
                progress = latest;
                ended = now;
                stepsOfRepair = during.size();
            }
        }
        Map<String, Double> measured = new LinkedHashMap<>();
        measured.put("seconds to full redundancy", ended.toMillis() / 1e3);
        measured.put("of these, seconds of repair", ended.minus(began).toMillis() / 1e3);
        if (load != null) {
            double usual = perSecond(before.subList(before.size() * 2 / 3, before.size()));
            measured.put("requests per second before", usual);
            measured.put("percent kept during repair", 100 * perSecond(during.subList(0, stepsOfRepair)) / usual);
            measured.put(
                    "failed requests during repair",
                    during.stream().mapToDouble(WorkloadResult::failures).sum());
        }
        return measured;
    }

    /** Lets one step of time pass, in which the clients work if there are any. */
    private static Optional<WorkloadResult> step(@Nullable WorkloadRunner load)
            throws IOException, InterruptedException {
        if (load == null) {
            Thread.sleep(STEP);
            return Optional.empty();
        }
        return Optional.of(load.run(Workload.mixed));
    }

    private static double perSecond(List<WorkloadResult> steps) {
        return steps.stream().mapToDouble(step -> step.micros().getTotalCount()).sum()
                / steps.stream().mapToDouble(WorkloadResult::seconds).sum();
    }

    private static S3Session session(RepairableStore store, String bucket) {
        return new S3Session(store.process().target().withBucket(bucket));
    }

    private static WorkloadRunner fill(S3Session session, int bytes, int clients, int keys)
            throws IOException, InterruptedException {
        WorkloadRunner runner =
                new WorkloadRunner(session, new S3BenchmarkCommand.Load(bytes, clients, STEP, keys), null);
        runner.prepare(List.of(Workload.get));
        return runner;
    }

    /** Empties the files, because a store can still read deleted files that it has open. */
    private static void destroy(Path drive) throws IOException {
        Path removed = Files.move(drive, drive.resolveSibling("destroyed-" + drive.getFileName()));
        try (Stream<Path> files = Files.walk(removed)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.write(file, new byte[0]);
            }
        }
    }

    private void print(List<String> names) {
        PrintWriter out = commandLine().getOut();
        out.printf("%-42s", small + " small and " + large + " large objects");
        names.forEach(name -> out.printf(" %16s", name));
        out.println();
        results.forEach((row, byStore) -> {
            double anvil = byStore.getOrDefault("anvil", Double.NaN);
            out.printf(Locale.ROOT, "%-42s %16.1f", row, anvil);
            names.stream().skip(1).forEach(name -> out.print(cell(anvil, byStore.getOrDefault(name, Double.NaN))));
            out.println();
        });
        if (names.size() > 1) {
            out.println("In brackets: the value of anvil divided by that of the store.");
        }
        out.flush();
    }

    private static String cell(double first, double value) {
        if (Double.isNaN(value)) {
            return " %16s".formatted("-");
        }
        return value == 0
                ? String.format(Locale.ROOT, " %8.1f (    -)", value)
                : String.format(Locale.ROOT, " %8.1f (%5.2f)", value, first / value);
    }

    private void printProgress(String message) {
        commandLine().getErr().println(message);
        commandLine().getErr().flush();
    }

    private CommandLine commandLine() {
        return Objects.requireNonNull(spec).commandLine();
    }
}
