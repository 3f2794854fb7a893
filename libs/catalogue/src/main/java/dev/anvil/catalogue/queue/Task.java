package dev.anvil.catalogue.queue;

import dev.anvil.model.RegionName;
import dev.anvil.model.task.TaskState;
import dev.anvil.model.task.TaskType;
import java.time.Instant;

/**
 * A background task.
 *
 * @param subject the id of the blob, drive or bucket, depending on the type
 * @param attempts the number of attempts including the current one
 * @param due the earliest start by the queue's clock
 * @param fence increases with every lease; only the worker with the highest number can change the task
 */
public record Task(
        long id,
        TaskType type,
        RegionName region,
        String subject,
        TaskState state,
        int attempts,
        String lastError,
        Instant due,
        Instant created,
        long fence) {
    @Override
    public String toString() {
        return type + " " + subject + " (task " + id + ")";
    }
}
