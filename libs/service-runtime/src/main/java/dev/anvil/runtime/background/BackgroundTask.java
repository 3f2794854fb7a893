package dev.anvil.runtime.background;

import dev.anvil.model.FailureMessage;
import dev.anvil.model.HumanReadableText;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.Phased;
import org.springframework.context.SmartLifecycle;

/**
 * Work that a service repeats in the background until it stops. As a Spring bean it is started and stopped with the
 * service. From its start to its stop it is in the {@link BackgroundTaskRegistry}, and thereby in the metrics and in
 * the health. A failure is logged once, and the work is tried again.
 *
 * <p>Each task has a platform thread of its own. Waking a virtual thread from a sleep costs several times as much,
 * which dominated the processor time of an idle service.
 */
public final class BackgroundTask implements SmartLifecycle, AutoCloseable {
    /** Makes the next run follow at once. A pause of zero would end the task. */
    public static final Duration NO_PAUSE = Duration.ofNanos(1);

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

        /** Returns why the last run failed, if the work retries at its own pace and has a finding of its own. */
        default Optional<String> failure() {
            return Optional.empty();
        }
    }

    private final String name;
    private final Work work;
    private final Semaphore wakeUps = new Semaphore(0);
    private volatile int phase;
    private volatile boolean listening;
    private volatile boolean listed = true;
    private volatile @Nullable BackgroundTaskHealth reporter;
    private volatile long runStartNanos;
    private volatile @Nullable Thread thread;
    private volatile @Nullable String failure;
    private volatile @Nullable Duration pause;
    private volatile long runs;

    public BackgroundTask(String name, Work work) {
        this.name = name;
        this.work = work;
    }

    /**
     * Returns a task that runs at the start and after each pause. With a pause of zero it does nothing. A run that
     * throws is repeated after a second, so expensive work has to handle its failures itself.
     */
    public static BackgroundTask every(Duration pause, String name, Runnable work) {
        return new BackgroundTask(name, () -> {
            if (!pause.isZero()) {
                work.run();
            }
            return pause;
        });
    }

    /** Returns a task that the settings have turned off. */
    public static BackgroundTask off(String name) {
        return new BackgroundTask(name, () -> Duration.ZERO);
    }

    /** Makes Spring start and stop the task in another {@link #getPhase phase}. */
    public BackgroundTask inPhase(Phased other) {
        phase = other.getPhase();
        return this;
    }

    /** Declares that a run waits for events without a time limit, so that its age says nothing. */
    public BackgroundTask listening() {
        listening = true;
        return this;
    }

    /** Keeps the task out of the registry, because it maintains a connection that has its own health indicator. */
    public BackgroundTask unlisted() {
        listed = false;
        return this;
    }

    void reportTo(BackgroundTaskHealth service) {
        reporter = service;
    }

    /** Returns the health of the service that has this task as a bean, if one has. */
    Optional<BackgroundTaskHealth> reporter() {
        return Optional.ofNullable(reporter);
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

    /** Returns how long the current run has lasted, or empty during a pause and for a task that listens. */
    public Optional<Duration> runAge() {
        if (!isRunning() || pause != null || listening) {
            return Optional.empty();
        }
        long start = runStartNanos;
        return Optional.of(Duration.ofNanos(System.nanoTime() - start));
    }

    /** Describes the task for operators. */
    String state() {
        Duration next = pause;
        Duration age = runAge().orElse(Duration.ZERO);
        String run = listening ? "listening" : "running for " + HumanReadableText.about(age);
        Optional<String> reason = failure();
        if (reason.isPresent()) {
            return "fails: " + reason.get() + (age.toSeconds() > 0 ? "; the next attempt is " + run : "");
        }
        if (next == null) {
            return run;
        }
        return next.isZero() ? "off" : "every " + next.toMillis() / 1000.0 + " s";
    }

    /** Returns what was done since the start of the service, for operators; may be empty. */
    public String progress() {
        return work.progress();
    }

    /** Returns why the last run failed, or empty if it succeeded. */
    public Optional<String> failure() {
        return unhandledFailure().or(work::failure);
    }

    /** Returns the message of the exception that has ended the last run. */
    Optional<String> unhandledFailure() {
        return Optional.ofNullable(failure);
    }

    /** Ends the current pause, or skips the one after the current run. The pause after a failure is not shortened. */
    public void wake() {
        if (wakeUps.availablePermits() == 0) {
            wakeUps.release();
        }
    }

    @Override
    public synchronized void start() {
        if (thread == null) {
            Thread started = Thread.ofPlatform().daemon().name(name).unstarted(this::repeat);
            runStartNanos = System.nanoTime();
            thread = started;
            if (listed) {
                BackgroundTaskRegistry.add(this);
            }
            started.start();
        }
    }

    /** Interrupts the work and waits for its end, but not for ever: it may hang on a disk. */
    @Override
    public synchronized void stop() {
        Thread current = thread;
        thread = null;
        if (current != null) {
            BackgroundTaskRegistry.remove(this);
            current.interrupt();
            try {
                if (!current.join(STOP_TIMEOUT)) {
                    LOG.warn(
                            "Background task is still running {} s after it was stopped: {}",
                            STOP_TIMEOUT.toSeconds(),
                            name);
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        stop();
    }

    /** By default, tasks start before the servers of the service and stop after them. */
    @Override
    public int getPhase() {
        return phase;
    }

    @Override
    public boolean isRunning() {
        return thread != null;
    }

    /** Only {@link #stop()} and a pause of zero end the task, whatever the work throws. */
    private void repeat() {
        while (Thread.currentThread().equals(thread)) {
            try {
                wakeUps.drainPermits();
                runStartNanos = System.nanoTime();
                pause = null;
                Duration next = runOnce();
                pause = next;
                if (next.isZero()) {
                    return;
                }
                if (failure == null) {
                    boolean _ = wakeUps.tryAcquire(next.toNanos(), TimeUnit.NANOSECONDS);
                } else {
                    Thread.sleep(next);
                }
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
