package dev.anvil.gc.lease;

import dev.anvil.model.task.TaskType;
import java.util.Map;

/**
 * Executes several tasks of one type together, which takes fewer calls. Must be idempotent like a {@link TaskHandler}.
 */
public interface TaskBatchHandler {
    /** The maximum number of tasks in a batch. A batch occupies one of the worker's permits. */
    int MAX_TASKS = 64;

    TaskType type();

    /** Returns false while tasks take long. They are then leased one by one, so that all workers get some of them. */
    default boolean wantsBatches() {
        return true;
    }

    /**
     * Executes the tasks. Checks the catalogue first, and skips tasks whose lease is lost.
     *
     * @return the outcomes, without those of tasks whose lease is lost. If this method throws, all tasks are repeated
     * one by one, so that each fails only for its own reason
     */
    Map<Task, TaskOutcome> handle(Map<Task, LeaseCheck> tasks) throws InterruptedException;
}
