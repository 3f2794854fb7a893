package dev.anvil.runtime.background;

import dev.anvil.model.FailureMessage;
import dev.anvil.model.HumanReadableText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.Phased;
import org.springframework.context.SmartLifecycle;

/**
 * Work that a service repeats in the background until it stops. As a Spring bean it is started and stopped with the
 * service. From its start to its stop it is in the {@link BackgroundTaskRegistry}, and thereby in the metrics and in
 * the health. A failure is logged once, and the work is tried again. A task that keeps failing or hangs has a
 * {@link #problem}, which the process announces to the cluster.
 *
 * <p>Each task has a platform thread of its own. Waking a virtual thread from a sleep costs several times as much,
 * which dominated the processor time of an idle service.
 */
public final class BackgroundTask implements SmartLifecycle, AutoCloseable {
    /** Makes the next run follow at once. A pause of zero would end the task. */
    public static final Duration NO_PAUSE = Duration.ofNanos(1);

    private static final Logger LOG = LoggerFactory.getLogger(BackgroundTask.class);
    private static final ScopedValue<BackgroundTask> CURRENT = ScopedValue.newInstance();
    private static final ScopedValue<Runnable> PROGRESS = ScopedValue.newInstance();
    private static final Duration MIN_BACKOFF = Duration.ofSeconds(1);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

    /** Failures are a problem when they have outlasted a restart or a failover. */
    private static final Duration TOLERATED_FAILURES = Duration.ofMinutes(1);

    /** A successful run of a listener does not end. One that fails does so within the deadline of a call. */
    private static final Duration LISTENER_RECOVERY = Duration.ofSeconds(30);

    /** One step of an item can be the repair or the move of a large blob. */
    private static final Duration ITEM_HANGS_AFTER = Duration.ofHours(1);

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

    /**
     * Consecutive runs that have failed.
     *
     * @param thrown whether the last one has ended with an exception
     * @param reported the reason for {@link #problem}. It changes once a minute at most, because all nodes receive it
     */
    private record Failures(
            String reason,
            boolean thrown,
            long firstNanos,
            @Nullable String reported,
            long reportedNanos) {
        Failures followedBy(String next, boolean nextThrown, long now) {
            return now - reportedNanos >= TOLERATED_FAILURES.toNanos()
                    ? new Failures(next, nextThrown, firstNanos, next, now)
                    : new Failures(next, nextThrown, firstNanos, reported, reportedNanos);
        }
    }

    private final String name;
    private final LongSupplier nanoTime;
    private final Work work;
    private final Semaphore wakeUps = new Semaphore(0);

    /** The time of the last progress of each running item. */
    private final Set<AtomicLong> items = ConcurrentHashMap.newKeySet();

    private volatile int phase;
    private volatile boolean listening;
    private volatile boolean listed = true;
    private volatile @Nullable BackgroundTaskHealth reporter;
    private volatile long runStartNanos;
    private volatile @Nullable Thread thread;
    private volatile long progressNanos;
    private volatile Duration hangsAfter = Duration.ofMinutes(10);
    private volatile @Nullable Failures failures;
    private volatile @Nullable Duration pause;
    private volatile long runs;

    // Only the thread of the task uses these.
    private @Nullable String notedFailure;
    private Duration usualPause = MAX_BACKOFF;

    public BackgroundTask(String name, Work work) {
        this(name, work, System::nanoTime);
    }

    BackgroundTask(String name, Work work, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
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

    /** Returns a task that the settings have turned off. */
    public static BackgroundTask off(String name) {
        return new BackgroundTask(name, () -> Duration.ZERO);
    }

    /** Tells the task or the item that runs on this thread, if any, that its long run does not hang. */
    public static void noteProgress() {
        progressCallback().run();
    }

    /** Returns {@link #noteProgress} of this thread, for other threads that do a part of its work. */
    public static Runnable progressCallback() {
        return PROGRESS.orElse(() -> {});
    }

    /** Lets the task of this thread, if any, watch an item of a queue that another thread will execute. */
    static Runnable watched(Runnable item) {
        if (!CURRENT.isBound()) {
            return item;
        }
        BackgroundTask task = CURRENT.get();
        return () -> {
            AtomicLong progress = new AtomicLong(task.nanoTime.getAsLong());
            task.items.add(progress);
            try {
                ScopedValue.where(PROGRESS, () -> progress.set(task.nanoTime.getAsLong()))
                        .run(item);
            } finally {
                task.items.remove(progress);
            }
        };
    }

    /** Makes the run on this thread, if any, count as failed, although the work continues at its own pace. */
    public static void noteFailure(Throwable failure) {
        if (CURRENT.isBound()) {
            CURRENT.get().notedFailure = FailureMessage.of(failure);
        }
    }

    /** Sets how long a run may last without {@link #noteProgress}. The default is ten minutes. */
    public BackgroundTask hangsAfter(Duration time) {
        hangsAfter = time;
        return this;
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

    /** Keeps the task out of the lists, because it maintains a connection that has its own health indicator. */
    public BackgroundTask unlisted() {
        listed = false;
        return this;
    }

    boolean isListed() {
        return listed;
    }

    void reportTo(BackgroundTaskHealth service) {
        reporter = service;
    }

    /** Returns the health of the service that has this task as a bean, if one has. */
    Optional<BackgroundTaskHealth> reporter() {
        return Optional.ofNullable(reporter);
    }

    /** Returns whether the calling thread is that of a task, and therefore serves no client. */
    public static boolean isCaller() {
        return CURRENT.isBound();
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
        return Optional.of(since(runStartNanos));
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(nanoTime.getAsLong() - nanos);
    }

    /** Returns the reason if the task hangs or keeps failing. */
    Optional<String> problem() {
        if (runAge().isPresent() && since(progressNanos).compareTo(hangsAfter) >= 0) {
            return Optional.of("no progress for more than " + HumanReadableText.about(hangsAfter));
        }
        if (items.stream().anyMatch(progress -> since(progress.get()).compareTo(ITEM_HANGS_AFTER) >= 0)) {
            return Optional.of(
                    "an item has made no progress for more than " + HumanReadableText.about(ITEM_HANGS_AFTER));
        }
        return failures().map(Failures::reported);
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
        return failures().map(Failures::reason).or(work::failure);
    }

    /** Returns the message of the exception that has ended the last run. */
    Optional<String> unhandledFailure() {
        return failures().filter(Failures::thrown).map(Failures::reason);
    }

    private Optional<Failures> failures() {
        boolean recovered = listening && pause == null && since(runStartNanos).compareTo(LISTENER_RECOVERY) >= 0;
        return recovered ? Optional.empty() : Optional.ofNullable(failures);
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
            beginRun();
            thread = started;
            BackgroundTaskRegistry.add(this);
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
                Duration next = runOnce();
                if (next.isZero()) {
                    return;
                }
                if (unhandledFailure().isEmpty()) {
                    boolean _ = wakeUps.tryAcquire(next.toNanos(), TimeUnit.NANOSECONDS);
                } else {
                    Thread.sleep(next);
                }
            } catch (InterruptedException _) {
                // The condition of the loop decides whether the task was stopped.
            }
        }
    }

    private void beginRun() {
        runStartNanos = nanoTime.getAsLong();
        progressNanos = runStartNanos;
        pause = null;
    }

    /** Returns the pause until the next run. */
    Duration runOnce() throws InterruptedException {
        beginRun();
        notedFailure = null;
        Duration next;
        try {
            next = ScopedValue.where(CURRENT, this)
                    .where(PROGRESS, () -> progressNanos = nanoTime.getAsLong())
                    .call(work::run);
            usualPause = next;
            if (unhandledFailure().isPresent()) {
                LOG.info("Background task works again: {}", name);
            }
            failures = notedFailure == null ? null : withFailure(notedFailure, false);
        } catch (RuntimeException | Error e) {
            if (unhandledFailure().isEmpty() && isRunning()) {
                LOG.warn("Background task failed and will be retried: {}", name, e);
            }
            Failures all = withFailure(FailureMessage.of(e), true);
            failures = all;
            next = backoff(since(all.firstNanos()));
        } finally {
            runs++;
        }
        pause = next;
        return next;
    }

    private Failures withFailure(String reason, boolean thrown) {
        long now = nanoTime.getAsLong();
        return failures()
                .map(earlier -> earlier.followedBy(reason, thrown, now))
                .orElseGet(() -> new Failures(reason, thrown, now, null, now));
    }

    /**
     * Grows exponentially, but slowly, so that the work resumes soon after a failover. It does not outgrow the usual
     * pause, because leases and elections depend on the pace of their tasks.
     */
    private Duration backoff(Duration failingFor) {
        Duration limited = Collections.min(List.of(failingFor.dividedBy(10), usualPause, MAX_BACKOFF));
        return Collections.max(List.of(limited, MIN_BACKOFF));
    }
}
