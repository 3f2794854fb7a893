package dev.anvil.runtime.background;

import dev.anvil.model.FailureMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Work that a service repeats in the background until it stops. As a Spring bean it is started and stopped with the
 * service and listed in the metrics and in the health of the service. A failure is logged once, and the work is tried
 * again.
 *
 * <p>Each task has a platform thread of its own. Waking a virtual thread from a sleep costs several times as much,
 * which dominated the processor time of an idle service.
 */
public final class BackgroundTask implements SmartLifecycle, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundTask.class);
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    /** One run of a task. */
    @FunctionalInterface
    public interface Work {
        /** Returns the pause until the next run, or zero if there is none. */
        Duration run() throws InterruptedException;

        /** Describes what was done since the start of the service, or is empty. */
        default String progress() {
            return "";
        }
    }

    private final String name;
    private final Work work;
    private volatile @Nullable Thread thread;
    private volatile @Nullable String failure;
    private volatile @Nullable Duration pause;
    private volatile long runs;

    public BackgroundTask(String name, Work work) {
        this.name = name;
        this.work = work;
    }

    /** Returns a task that runs at the start and after each pause. With a pause of zero it does nothing. */
    public static BackgroundTask every(Duration pause, String name, Runnable work) {
        return new BackgroundTask(name, () -> {
            if (!pause.isZero()) {
                work.run();
            }
            return pause;
        });
    }

    public String name() {
        return name;
    }

    /** Returns the number of completed runs, including failed ones. */
    public long runs() {
        return runs;
    }

    /** Returns the pause that follows the last run, or empty during a run. */
    public Optional<Duration> pause() {
        return Optional.ofNullable(pause);
    }

    /** Returns what was done since the start of the service, for operators; may be empty. */
    public String progress() {
        return work.progress();
    }

    /** Returns why the last run failed, or empty if it succeeded. */
    public Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public synchronized void start() {
        if (thread == null) {
            Thread started = Thread.ofPlatform().daemon().name(name).unstarted(this::repeat);
            thread = started;
            started.start();
        }
    }

    /** Interrupts the work and waits until it has ended. */
    @Override
    public synchronized void stop() {
        Thread current = thread;
        thread = null;
        if (current != null) {
            current.interrupt();
            try {
                current.join(STOP_TIMEOUT);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        stop();
    }

    /** Tasks start before the servers of the service and stop after them. */
    @Override
    public int getPhase() {
        return 0;
    }

    @Override
    public boolean isRunning() {
        return thread != null;
    }

    /** Only {@link #stop()} and a pause of zero end the task, whatever the work throws. */
    private void repeat() {
        while (Thread.currentThread().equals(thread)) {
            try {
                pause = null;
                Duration next = runOnce();
                pause = next;
                if (next.isZero()) {
                    return;
                }
                TimeUnit.NANOSECONDS.sleep(next.toNanos());
            } catch (InterruptedException _) {
                // The condition of the loop decides whether the task was stopped.
            }
        }
    }

    private Duration runOnce() throws InterruptedException {
        try {
            Duration next = work.run();
            if (failure != null) {
                LOG.info("Background task works again: {}", name);
                failure = null;
            }
            return next;
        } catch (RuntimeException | Error e) {
            if (failure == null && isRunning()) {
                LOG.warn("Background task failed and will be retried: {}", name, e);
            }
            failure = FailureMessage.of(e);
            return PAUSE_AFTER_FAILURE;
        } finally {
            runs++;
        }
    }
}
