package dev.anvil.postgres.member;

import dev.anvil.runtime.background.BackgroundTask;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Repeats work after a pause, or as soon as something has changed. */
final class WakeableLoop implements AutoCloseable {
    private final Semaphore changes = new Semaphore(0);
    private final BackgroundTask task;

    /** @param work returns the longest pause until its next run */
    WakeableLoop(String name, BackgroundTask.Work work) {
        task = new BackgroundTask(name, () -> {
            changes.drainPermits();
            boolean _ = changes.tryAcquire(work.run().toNanos(), TimeUnit.NANOSECONDS);
            return Duration.ofNanos(1);
        });
    }

    void start() {
        task.start();
    }

    void wake() {
        if (changes.availablePermits() == 0) {
            changes.release();
        }
    }

    @Override
    public void close() {
        task.stop();
    }
}
