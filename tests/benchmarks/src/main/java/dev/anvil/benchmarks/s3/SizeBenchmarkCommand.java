package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code anvil bench size}: measures what old and full drives, or a large catalogue, cost a node. */
@Command(
        name = "size",
        mixinStandardHelpOptions = true,
        description = {
            "Measures the memory, the start and the latency of a node with aged and with full drives.",
            "",
            "Starts Anvil in a temporary folder, ages its drives by five years, and then fills them in three steps with"
                    + " hollow shards of 256 KiB. Each of these takes up to 150 bytes of the disk.",
            "",
            "With --objects, it measures large catalogues instead. Each object takes about 1 KB of the disk."
        },
        footer = {"", "Example, with many drives:", "  anvil bench size --drives 36 --shards 1000000"})
public final class SizeBenchmarkCommand implements Callable<Integer> {
    private static final String NEW = "new";
    private static final String AGED = "aged";
    private static final int OBJECTS = 300;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Hollow shards have no content and belong to no object, so the scrub and the sweep would remove them. */
    private static final Map<String, String> SETTINGS =
            Map.of("ANVIL_STORAGE_SCRUB_EVERY", "0", "ANVIL_SWEEP_EVERY", "0");

    private final String command = System.getenv().getOrDefault("ANVIL_COMMAND", "anvil");
    private final Path folder = Path.of("anvil-bench-size").toAbsolutePath();
    private final Path models = Path.of(folder + "-disks");
    private final List<ModelledDisk> disks = new ArrayList<>();

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--quick", description = "About five minutes: one year, 5 million shards, and shorter loads.")
    private boolean quick;

    @Option(names = "--shards", description = "On each drive after the last step. Default: 100 million.")
    private @Nullable Long shards;

    @Option(names = "--drives", defaultValue = "1", description = "Default: ${DEFAULT-VALUE}.")
    private int drives;

    @Option(
            names = "--rotating",
            description = "Start cold, on a model of rotating disks. It needs root, and keeps the drives in memory.")
    private boolean rotating;

    @Option(names = "--objects", description = "Generate catalogues with so many versions, and with a tenth of them.")
    private @Nullable Integer objects;

    @Option(
            names = "--fill",
            paramLabel = "FOLDER",
            description = "Only generate the objects, in the empty instance that runs there. Discard it afterwards.")
    private @Nullable Path fill;

    @Override
    public Integer call() throws IOException, InterruptedException {
        int fewest = GeneratedCatalogue.MIN_OBJECTS * (fill == null ? 20 : 1);
        if (objects == null && fill == null) {
            measureDrives();
        } else if (objects == null || objects < fewest) {
            throw new ParameterException(commandLine(), "give --objects with at least " + fewest);
        } else if (fill != null) {
            new GeneratedCatalogue(AnvilProcess.running(fill), objects).generate();
        } else {
            CatalogueBenchmark benchmark = new CatalogueBenchmark(command, objects, quick, this::printProgress);
            try {
                benchmark.run(folder, this::cleanUpAtExit);
            } finally {
                commandLine().getOut().append(benchmark.markdown()).flush();
            }
        }
        return 0;
    }

    private void measureDrives() throws IOException, InterruptedException {
        long most = Objects.requireNonNullElse(shards, quick ? 5_000_000L : 100_000_000L);
        if (most < 100 || drives < 1) {
            throw new ParameterException(commandLine(), "give at least 100 shards and 1 drive");
        }
        if (Files.exists(folder)) {
            throw new IOException(folder + " exists already: stop its instance and delete it");
        }
        List<Long> sizes = List.of(most / 100, most / 10, most);
        ResultTable results = new ResultTable(
                "Shards on each drive",
                Stream.concat(Stream.of(NEW, AGED), sizes.stream().map(ResultTable::number))
                        .toList());
        while (rotating && disks.size() < drives) {
            disks.add(ModelledDisk.mount(driveFolders().get(disks.size())));
        }
        AnvilProcess node = start();
        cleanUpAtExit(node);
        try {
            node = measure(node, NEW, results);
            synthesize(node, "age", quick ? 365 : 5 * 365);
            node = measure(awaitDrives(start()), AGED, results);
            long present = 0;
            for (long size : sizes) {
                synthesize(node, "fill", size - present);
                present = size;
                String column = ResultTable.number(size);
                long began = System.nanoTime();
                node = awaitDrives(start());
                // The model is switched off while the drives are prepared.
                if (!rotating) {
                    results.add("seconds until ready, without an index", column, secondsSince(began));
                }
                results.add("MiB of memory at most, without an index", column, counter(node, "status", "VmHWM") / 1024);
                node = measure(node, column, results);
            }
        } finally {
            commandLine().getOut().append(results.markdown()).flush();
        }
    }

    /** Kills the node after some writes, so that it has to replay them, and returns its successor. */
    private AnvilProcess measure(AnvilProcess before, String column, ResultTable results)
            throws IOException, InterruptedException {
        printProgress("measuring: " + column);
        try (S3Session session = new S3Session(before.target())) {
            client(session).prepare(List.of(Workload.get));
        }
        List<ProcessHandle> killed = before.processes();
        before.killNode();
        killed.forEach(process -> process.onExit().join());

        if (rotating) {
            PageCache.evict(driveFolders());
        }
        disks.forEach(disk -> disk.model().setSlowdown(1));
        long seeksBefore = seeks();
        long began = System.nanoTime();
        AnvilProcess node = awaitDrives(start());
        results.add("seconds until ready, after `kill -9`", column, secondsSince(began));
        if (rotating) {
            results.add("seeks until ready, on the model", column, (double) (seeks() - seeksBefore));
        }
        results.add("reads until ready", column, counter(node, "io", "syscr"));
        results.add("MiB read until ready", column, counter(node, "io", "rchar") / (1 << 20));
        results.add("MiB of memory", column, counter(node, "status", "VmRSS") / 1024);
        try (Stream<Path> files = Files.list(node.procFolder().resolve("fd"))) {
            results.add("open files", column, (double) files.count());
        }
        results.add("segments", column, node.metric("anvil_storage_drive_segments"));
        results.add("deletion records", column, node.metric("anvil_storage_drive_deletion_records"));
        results.add("MiB of index", column, node.metric("anvil_storage_drive_index_bytes") / (1 << 20));
        try (S3Session session = new S3Session(node.target())) {
            WorkloadRunner client = client(session);
            client.useExistingObjects();
            for (Workload workload : List.of(Workload.get, Workload.put)) {
                WorkloadResult result = client.run(workload).requireSuccess();
                results.add("ms for a " + workload + ", median", column, result.millis(50));
                results.add("ms for a " + workload + ", 99th percentile", column, result.millis(99));
            }
        }
        disks.forEach(disk -> disk.model().setSlowdown(0));
        return node;
    }

    private long seeks() {
        return disks.stream().mapToLong(disk -> disk.model().counts().seeks()).sum();
    }

    private List<Path> driveFolders() {
        Path parent = rotating ? models : folder.resolve("drives");
        return IntStream.rangeClosed(1, drives)
                .mapToObj(drive -> parent.resolve("drive-" + drive))
                .toList();
    }

    private WorkloadRunner client(S3Session session) {
        Duration duration = Duration.ofSeconds(quick ? 2 : 30);
        return new WorkloadRunner(session, new S3BenchmarkCommand.Load(4 << 10, 1, duration, OBJECTS), null);
    }

    /** Stops the node, and changes its drives with its own classes, so that the benchmark needs no storage engine. */
    private void synthesize(AnvilProcess node, String action, long amount) throws IOException, InterruptedException {
        printProgress("changing the drives: " + action + " " + amount);
        List<String> server =
                List.of(Files.readString(node.procFolder().resolve("cmdline")).split("\0"));
        node.stop();
        int jar = server.indexOf("-jar");
        List<String> tool = new ArrayList<>(server.subList(0, jar));
        tool.addAll(List.of("-cp", server.get(jar + 1), "dev.anvil.storage.engine.SyntheticDrive"));
        tool.addAll(List.of(action, String.valueOf(amount), Instant.now().toString()));
        driveFolders().forEach(drive -> tool.add(drive.toString()));
        AnvilProcess.run(Map.of(), tool.toArray(String[]::new));
    }

    private AnvilProcess start() throws IOException, InterruptedException {
        return rotating
                ? AnvilProcess.start(command, folder, driveFolders(), SETTINGS)
                : AnvilProcess.start(command, folder, drives, SETTINGS);
    }

    /** Needs no timeout, because a drive fails if it makes no progress. */
    private AnvilProcess awaitDrives(AnvilProcess node) throws IOException, InterruptedException {
        while (node.metric("anvil_storage_drive_loaded_ratio") < drives) {
            if (node.metric("anvil_storage_drive_failed") > 0) {
                throw new IOException("a drive has failed: check that the disk of " + folder + " has enough space");
            }
            Thread.sleep(POLL_INTERVAL);
        }
        StartTimer.awaitWritable(node);
        return node;
    }

    private static double counter(AnvilProcess node, String file, String name) throws IOException {
        return Files.readAllLines(node.procFolder().resolve(file)).stream()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> Double.parseDouble(line.replaceAll("\\D", "")))
                .findFirst()
                .orElse(Double.NaN);
    }

    private static double secondsSince(long began) {
        return (System.nanoTime() - began) / 1e9;
    }

    /** Also after Ctrl-C or a failure, because Anvil runs in the background. */
    private void cleanUpAtExit(AnvilProcess node) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            try {
                node.close();
                for (ModelledDisk disk : disks) {
                    disk.unmount();
                    Files.delete(disk.folder());
                }
                Files.deleteIfExists(models);
            } catch (IOException | InterruptedException e) {
                printProgress("cannot stop Anvil and delete " + folder + ": " + e.getMessage());
            }
        }));
    }

    private void printProgress(String text) {
        commandLine().getErr().println(text);
    }

    private CommandLine commandLine() {
        return Objects.requireNonNull(spec).commandLine();
    }
}
