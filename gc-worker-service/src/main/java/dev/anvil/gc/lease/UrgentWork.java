package dev.anvil.gc.lease;

import dev.anvil.model.task.TaskType;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.stereotype.Component;

/**
 * Tells whether this worker is repairing or draining. All workers lease these tasks from the same queue, so a backlog
 * of repairs is visible in each of them without a query. Thread-safe.
 */
@Component
public final class UrgentWork {
    /** Bridges the time between two tasks of a backlog. */
    private static final Duration LINGER = Duration.ofSeconds(2);

    private final InstantSource clock;
    private final AtomicInteger running = new AtomicInteger();
    private volatile Instant lastCompleted = Instant.EPOCH;

    public UrgentWork(InstantSource clock) {
        this.clock = clock;
    }

    public boolean isRunning() {
        return running.get() > 0
                || Duration.between(lastCompleted, clock.instant()).abs().compareTo(LINGER) < 0;
    }

    /** Returns a handler that does the same, and is counted if its tasks are urgent. */
    TaskHandler observe(TaskHandler handler) {
        if (handler.type() != TaskType.REPAIR_BLOB && handler.type() != TaskType.DRAIN) {
            return handler;
        }
        return new TaskHandler() {
            @Override
            public TaskType type() {
                return handler.type();
            }

            @Override
            public TaskOutcome handle(Task task, LeaseCheck lease) throws InterruptedException {
                return track(() -> handler.handle(task, lease));
            }
        };
    }

    /** The execution of one task. */
    @FunctionalInterface
    public interface Execution {
        TaskOutcome run() throws InterruptedException;
    }

    /** Executes and counts an urgent task. */
    public TaskOutcome track(Execution execution) throws InterruptedException {
        running.incrementAndGet();
        try {
            TaskOutcome outcome = execution.run();
            // Tasks that are postponed again and again, for example for lack of drives, are no backlog.
            if (outcome instanceof TaskOutcome.Done) {
                lastCompleted = clock.instant();
            }
            return outcome;
        } finally {
            running.decrementAndGet();
        }
    }
}
