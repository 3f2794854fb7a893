package dev.anvil.gc.lease;

import dev.anvil.model.task.TaskType;
import java.time.Instant;

/**
 * A task that this worker has leased. Its type decides which handler runs it, and beside which other tasks.
 *
 * @param subject the id of the blob, drive or bucket, depending on the type
 * @param attempts the number of attempts including the current one
 * @param due the earliest start by the queue's clock
 * @param fence increases with every lease; only the worker with the highest number can change the task
 */
public record Task(long id, TaskType type, String subject, int attempts, Instant due, Instant created, long fence) {
    static Task of(dev.anvil.admin.v1.Task leased) {
        return new Task(
                leased.getTaskId(),
                TaskType.ofNumber(leased.getTypeValue()),
                leased.getSubject(),
                leased.getAttempts(),
                Instant.ofEpochMilli(leased.getDueMillis()),
                Instant.ofEpochMilli(leased.getCreatedMillis()),
                leased.getFence());
    }

    @Override
    public String toString() {
        return type + " " + subject + " (task " + id + ")";
    }
}
