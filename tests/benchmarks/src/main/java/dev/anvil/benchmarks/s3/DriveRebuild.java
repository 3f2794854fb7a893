package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The repair after a drive has been replaced.
 *
 * @param total the time from the replacement to full redundancy
 * @param repair the part of it after the store has begun
 * @param before what the clients did in each second before the replacement
 * @param during the same during the repair
 */
record DriveRebuild(
        Duration total, Duration repair, List<WorkloadResult> before, List<WorkloadResult> during, long failures) {
    static final Duration STEP = Duration.ofSeconds(1);

    private static final Duration IDLE_STEP = Duration.ofMillis(250);
    private static final Duration TIMEOUT = Duration.ofHours(1);

    /** Lets one step of time pass, in which the clients work if there are any. */
    interface Clients {
        Clients NONE = () -> {
            Thread.sleep(IDLE_STEP);
            return Optional.empty();
        };

        Optional<WorkloadResult> step() throws IOException, InterruptedException;
    }

    /** The replacement of a drive. */
    interface Replacement {
        void run() throws IOException, InterruptedException;
    }

    static DriveRebuild measure(RepairableStore store, Clients clients, Duration warmUp, Replacement replacement)
            throws IOException, InterruptedException {
        List<WorkloadResult> before = new ArrayList<>();
        long warm = System.nanoTime() + warmUp.toNanos();
        long initial;
        do {
            clients.step().ifPresent(before::add);
            initial = store.repairProgress();
        } while (System.nanoTime() - warm < 0);
        replacement.run();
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
            clients.step().ifPresent(during::add);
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
        long failures = during.stream().mapToLong(WorkloadResult::failures).sum();
        return new DriveRebuild(ended, ended.minus(began), before, during.subList(0, stepsOfRepair), failures);
    }

    double usualRate() {
        return perSecond(before.subList(before.size() * 2 / 3, before.size()));
    }

    double percentKept() {
        return 100 * perSecond(during) / usualRate();
    }

    private static double perSecond(List<WorkloadResult> steps) {
        return steps.stream().mapToDouble(step -> step.micros().getTotalCount()).sum()
                / steps.stream().mapToDouble(WorkloadResult::seconds).sum();
    }
}
