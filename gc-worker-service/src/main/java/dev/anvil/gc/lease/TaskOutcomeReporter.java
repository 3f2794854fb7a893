package dev.anvil.gc.lease;

import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.failure.ServiceFailure.Kind;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports outcomes of tasks to the queue. Returns the outcome for the metrics, which is "lost" if the lease had
 * expired.
 */
final class TaskOutcomeReporter {
    /** Short, because a service usually returns soon. */
    private static final RetryDelay DURING_OUTAGES = new RetryDelay(Duration.ofSeconds(5), Duration.ofMinutes(1));

    static final String LOST = "lost";

    private static final Logger LOG = LoggerFactory.getLogger(TaskOutcomeReporter.class);
    private static final String DONE = "done";
    private static final String UNREPORTED = "unreported";
    private static final int MAX_ERROR = 1_000;

    private final TaskQueueClient queue;
    private final InstantSource clock;

    TaskOutcomeReporter(TaskQueueClient queue, InstantSource clock) {
        this.queue = queue;
        this.clock = clock;
    }

    String report(Task task, LeaseCheck lease, TaskOutcome outcome) {
        if (!lease.isHeld()) {
            return LOST;
        }
        try {
            return switch (outcome) {
                case TaskOutcome.Done done -> {
                    LOG.debug("{}: {}", task, done.description());
                    yield queue.complete(task) ? DONE : LOST;
                }
                case TaskOutcome.Failed failed -> {
                    LOG.warn("Task failed: {}, attempt {}", task, task.attempts(), failed.failure());
                    yield fail(task, lease, failed.failure());
                }
                case TaskOutcome.Postponed postponed -> {
                    LOG.debug("{} waits {} s: {}", task, postponed.delay().toSeconds(), postponed.reason());
                    yield queue.postpone(task, shorten(postponed.reason()), postponed.delay()) ? "postponed" : LOST;
                }
            };
        } catch (RuntimeException e) {
            return unreported(task, e);
        }
    }

    /** Reports several completed tasks in one call. */
    List<String> done(List<Task> tasks) {
        try {
            Set<Long> completed = queue.complete(tasks);
            return tasks.stream()
                    .map(task -> completed.contains(task.id()) ? DONE : LOST)
                    .toList();
        } catch (RuntimeException e) {
            return tasks.stream().map(task -> unreported(task, e)).toList();
        }
    }

    /**
     * Reports a failure, which counts as an attempt. If a service is unavailable, the task is postponed instead, so
     * that a long outage does not turn tasks into dead letters.
     */
    String fail(Task task, LeaseCheck lease, Exception failure) {
        String error = FailureMessage.of(failure);
        if (isUnavailable(failure)) {
            Duration delay = DURING_OUTAGES.delayFor(task, clock.instant());
            // Different delays separate a task that always causes this failure from the others of its batch.
            Duration jitter = Duration.ofMillis(ThreadLocalRandom.current().nextLong(delay.toMillis() / 4 + 1));
            return report(task, lease, new TaskOutcome.Postponed(delay.plus(jitter), error));
        }
        if (!lease.isHeld()) {
            return LOST;
        }
        try {
            return queue.fail(task, shorten(error)) ? "failed" : LOST;
        } catch (RuntimeException e) {
            LOG.warn("Cannot report the failure of {}: {}", task, e.getMessage());
            return UNREPORTED;
        }
    }

    static boolean isUnavailable(Exception failure) {
        return failure instanceof ServiceFailure refusal && refusal.kind() == Kind.UNAVAILABLE;
    }

    String returnTask(Task task) {
        // The thread was interrupted to stop the task. The report must not be interrupted as well.
        Thread.interrupted();
        try {
            return queue.postpone(task, "the worker stopped", Duration.ZERO) ? "handed back" : LOST;
        } catch (RuntimeException e) {
            LOG.warn(
                    "Cannot return {} to the queue; it is available again when its lease expires: {}",
                    task,
                    e.getMessage());
            return UNREPORTED;
        }
    }

    /** The lease expires, another worker repeats the task and finds it completed. */
    private static String unreported(Task task, RuntimeException failure) {
        LOG.warn("Cannot report the outcome of {}: {}", task, failure.getMessage());
        return UNREPORTED;
    }

    private static String shorten(String text) {
        return text.length() <= MAX_ERROR ? text : text.substring(0, MAX_ERROR);
    }
}
