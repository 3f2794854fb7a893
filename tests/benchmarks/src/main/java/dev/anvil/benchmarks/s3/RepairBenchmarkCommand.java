package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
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
    private static final int SMALL_BYTES = 4 << 10;
    private static final int LARGE_BYTES = 64 << 20;
    private static final int KEYS_OF_CLIENTS = 500;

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
        StoreLauncher launcher = new StoreLauncher(
                System.getenv().getOrDefault("ANVIL_COMMAND", "anvil"),
                System.getenv().getOrDefault("PATH", ""),
                List.of("minio"),
                Path.of("").toAbsolutePath(),
                List.of());
        // Also after Ctrl-C or a failure, because Anvil runs in the background.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> launcher.interrupt(this::printProgress)));
        List<String> names = Stream.concat(Stream.of(StoreLauncher.ANVIL), launcher.rivals().stream())
                .toList();
        ResultTable results = new ResultTable(small + " small and " + large + " large objects", names);
        try {
            for (int clients : clientCounts) {
                for (String name : names) {
                    printProgress(name + ", " + clients + " clients: storing objects");
                    measure(launcher, name, clients, results);
                    launcher.remove(name);
                }
            }
        } finally {
            commandLine().getOut().print(results.markdownWithRatios());
            commandLine().getOut().flush();
        }
        return 0;
    }

    private void measure(StoreLauncher launcher, String name, int clients, ResultTable results)
            throws IOException, InterruptedException {
        StoreProcess store = launcher.startReady(name, RepairableStore.ANVIL_SETTINGS);
        RepairableStore repairable = launcher.repairable(name, store).orElseThrow();
        Path folder = launcher.foldersOf(name).getFirst();
        String drives = name.equals(StoreLauncher.ANVIL) ? "drives/drive-" : "drive";
        Path lost = folder.resolve("lost");
        try (S3Session smallBucket = session(store, "small");
                S3Session largeBucket = session(store, "large");
                S3Session clientBucket = session(store, "clients")) {
            List<WorkloadRunner> stored =
                    List.of(fill(smallBucket, SMALL_BYTES, 16, small), fill(largeBucket, LARGE_BYTES, 4, large));
            WorkloadRunner load = clients == 0 ? null : fill(clientBucket, SMALL_BYTES, clients, KEYS_OF_CLIENTS);
            DriveRebuild rebuild = DriveRebuild.measure(
                    repairable,
                    load == null ? DriveRebuild.Clients.NONE : () -> Optional.of(load.run(Workload.mixed)),
                    Duration.ofSeconds(warmUpSeconds),
                    () -> repairable.replaceDrive(folder.resolve(drives + 1), lost));
            printProgress("reading all objects without two further drives");
            for (Path drive : List.of(lost, folder.resolve(drives + 2), folder.resolve(drives + 3))) {
                destroy(drive);
            }
            try {
                for (WorkloadRunner objects : stored) {
                    objects.getAllObjects();
                }
            } catch (IOException e) {
                throw new IOException(name + " has not restored the full redundancy: " + e.getMessage(), e);
            }
            String row = clients + " clients: ";
            results.add(
                    row + "seconds to full redundancy", name, rebuild.total().toMillis() / 1e3);
            results.add(
                    row + "of these, seconds of repair", name, rebuild.repair().toMillis() / 1e3);
            if (load != null) {
                results.add(row + "requests per second before", name, rebuild.usualRate());
                results.add(row + "percent kept during repair", name, rebuild.percentKept());
                results.add(row + "failed requests during repair", name, (double) rebuild.failures());
            }
        }
    }

    private static S3Session session(StoreProcess store, String bucket) {
        return new S3Session(store.target().withBucket(bucket));
    }

    private static WorkloadRunner fill(S3Session session, int bytes, int clients, int keys)
            throws IOException, InterruptedException {
        WorkloadRunner runner =
                new WorkloadRunner(session, new S3BenchmarkCommand.Load(bytes, clients, DriveRebuild.STEP, keys), null);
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

    private void printProgress(String message) {
        commandLine().getErr().println(message);
        commandLine().getErr().flush();
    }

    private CommandLine commandLine() {
        return Objects.requireNonNull(spec).commandLine();
    }
}
