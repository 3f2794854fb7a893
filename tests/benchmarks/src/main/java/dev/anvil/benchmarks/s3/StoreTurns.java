package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.function.Consumer;

/** Lets one store run at a time. The others are paused with SIGSTOP, which keeps their caches and compiled code. */
final class StoreTurns {
    private static final Duration QUIET_TIME = Duration.ofSeconds(1);
    private static final double QUIET_CORES = 0.2;

    private final Path proc;
    private final Duration maxWait;
    private final Consumer<String> progress;

    /** @param maxWait how long the work that a store has deferred may take */
    StoreTurns(Path proc, Duration maxWait, Consumer<String> progress) {
        this.proc = proc;
        this.maxWait = maxWait;
        this.progress = progress;
    }

    static void runOnly(StoreProcess store, Collection<StoreProcess> all) throws IOException, InterruptedException {
        for (StoreProcess other : all) {
            other.setPaused(!other.equals(store));
        }
    }

    /** Pauses all other stores, and waits until this one has recovered from its own pause. */
    void begin(String name, StoreProcess store, Collection<StoreProcess> all) throws IOException, InterruptedException {
        runOnly(store, all);
        if (all.size() > 1) {
            finishWork(name, store);
            StartTimer.awaitWritable(store);
        }
    }

    /** Waits until the store is quiet, and returns the seconds of processor time that it has used until then. */
    double finishWork(String name, StoreProcess store) throws IOException, InterruptedException {
        if (store.processes().isEmpty()) {
            return Double.NaN;
        }
        double seconds = 0;
        for (long step = 0; step < maxWait.dividedBy(QUIET_TIME); step++) {
            ProcessorUse use = new ProcessorUse(proc, store);
            Thread.sleep(QUIET_TIME);
            double used = use.result().secondsOfStore();
            seconds += used;
            if (used < QUIET_CORES * store.nodeCount() * QUIET_TIME.toSeconds()) {
                return seconds;
            }
        }
        progress.accept(
                name + " is still busy after " + maxWait.toSeconds() + " seconds; the rest falls into its own turns");
        return seconds;
    }
}
