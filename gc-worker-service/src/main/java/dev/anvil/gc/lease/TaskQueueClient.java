package dev.anvil.gc.lease;

import dev.anvil.catalogue.queue.Task;
import dev.anvil.model.task.TaskType;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Accesses the task queue of the metadata service. If a task is missing in a response, or the result for it is
 * {@code false}, this worker no longer holds its lease.
 */
public interface TaskQueueClient {
    /**
     * Leases due tasks. Waits for a while if there is none.
     *
     * @param limit the maximum number; up to {@link TaskBatchHandler#MAX_TASKS} batched tasks count as one
     */
    List<Task> lease(int limit, Set<TaskType> batchedTypes, Duration lease, Duration wait);

    /** Returns the ids of the tasks whose leases were extended. */
    Set<Long> extend(List<Task> tasks, Duration lease);

    /** Returns false if another worker may have the task. */
    default boolean complete(Task task) {
        return complete(List.of(task)).contains(task.id());
    }

    /** Returns the ids of the tasks that were completed. */
    Set<Long> complete(List<Task> tasks);

    /** The task is retried with exponential backoff, up to a maximum number of attempts. */
    boolean fail(Task task, String error);

    /** The task is retried after the delay, without a limit. */
    boolean postpone(Task task, String reason, Duration wait);
}
