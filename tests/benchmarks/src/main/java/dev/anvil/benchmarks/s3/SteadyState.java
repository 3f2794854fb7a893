package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Measures stores while they also do the work that deletions leave behind. Anvil's history lasts for one of the ten
 * intervals, and only the second half of them counts for the result.
 */
final class SteadyState {
    private static final int INTERVALS = 10;
    private static final String RATE = "replacements per second";
    private static final String DELETED = "objects deleted";
    private static final String WAITING = "not reclaimed yet";
    private static final String ON_DISK = "MiB on disk";

    /** Reports the size of the shards that a store has not deleted from its drives, or NaN if it is unknown. */
    interface LiveBytes {
        double read() throws IOException;
    }

    private final Duration interval;
    private final Path proc;
    private final Consumer<String> progress;
    private final ResultTable summary;
    private final LatencyTable latencies;

    SteadyState(List<String> stores, Duration length, Path proc, Consumer<String> progress) {
        this.proc = proc;
        this.interval = length.dividedBy(INTERVALS);
        this.progress = progress;
        this.summary = new ResultTable("Steady state of " + length.toSeconds() + " seconds", stores);
        this.latencies = new LatencyTable(stores);
    }

    ResultTable measure(StoreLauncher launcher, String name) throws IOException, InterruptedException {
        StoreProcess store = launcher.startReady(name, Map.of("ANVIL_HISTORY_RETENTION", interval.toSeconds() + "s"));
        return measure(
                name,
                store,
                launcher.foldersOf(name),
                () -> store instanceof AnvilProcess anvil
                        ? anvil.metric("anvil_storage_drive_live_bytes")
                        : Double.NaN);
    }

    /** Loads a store that has no objects yet, and returns a row for each interval. */
    ResultTable measure(String name, StoreProcess store, List<Path> folders, LiveBytes liveBytes)
            throws IOException, InterruptedException {
        ResultTable timeline = new ResultTable(name + " over time", List.of(RATE, DELETED, WAITING, ON_DISK));
        try (SteadyLoad load = new SteadyLoad(store.target())) {
            load.fill();
            int objects = SteadyLoad.CLIENTS * SteadyLoad.OBJECTS_PER_CLIENT;
            double bytesPerObject = liveBytes.read() / objects;
            load.start();
            long deleted = 0;
            double waiting = 0;
            for (int number = 1; number <= INTERVALS; number++) {
                progress.accept("steady state: " + name + ", interval " + number + " of " + INTERVALS);
                ProcessorUse use = new ProcessorUse(proc, store);
                SteadyLoad.Interval measured = load.awaitInterval(interval);
                boolean isVoid = use.result().isVoid();
                double rate = measured.deletions().getTotalCount() / measured.seconds();
                deleted += measured.deletions().getTotalCount();
                // The clients continue while the size is read.
                waiting = Math.clamp(Math.rint(liveBytes.read() / bytesPerObject) - objects, 0.0, (double) deleted);
                double onDisk = ResourceUsage.mebibytesOnDisk(folders);
                String row = "after " + ResultTable.number(number * interval.toMillis() / 1e3) + " s";
                timeline.add(row, RATE, rate, isVoid);
                timeline.add(row, DELETED, (double) deleted);
                timeline.add(row, WAITING, waiting);
                timeline.add(row, ON_DISK, onDisk);
                if (number > INTERVALS / 2) {
                    summary.add(RATE + ", second half", name, rate, isVoid);
                }
                if (number > INTERVALS / 2 && !isVoid) {
                    latencies.add("PUT, second half", name, measured.puts());
                    latencies.add("GET, second half", name, measured.gets());
                    latencies.add("DELETE, second half", name, measured.deletions());
                }
                if (number == INTERVALS / 2 || number == INTERVALS) {
                    summary.add(ON_DISK + " " + row, name, onDisk);
                }
            }
            summary.add(DELETED, name, (double) deleted);
            summary.add("percent of them reclaimed", name, 100 * (1 - waiting / deleted));
            summary.add("failed requests", name, (double) load.failures());
            if (load.failures() > 0) {
                progress.accept(name + " failed: " + load.lastFailure());
            }
        }
        return timeline;
    }

    String markdown() {
        return summary.markdown() + "A replacement is a PUT, a GET and a DELETE of 4 KiB by one of "
                + SteadyLoad.CLIENTS + " clients. Anvil's history lasted " + interval.toSeconds()
                + " seconds.\n\n" + latencies.markdown();
    }
}
