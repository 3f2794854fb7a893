package dev.anvil.gc;

import dev.anvil.catalogue.queue.Task;
import dev.anvil.model.RegionName;
import dev.anvil.model.task.TaskState;
import dev.anvil.model.task.TaskType;
import java.time.Instant;

/** Creates tasks as a worker leases them for the first time. */
public final class LeasedTasks {
    private static final RegionName REGION = new RegionName("here-1");

    private LeasedTasks() {}

    public static Task of(long id, TaskType type, Object subject, Instant created, Instant due) {
        return new Task(id, type, REGION, subject.toString(), TaskState.RUNNING, 1, "", due, created, id);
    }

    public static Task of(TaskType type, Object subject, Instant now) {
        return of(1, type, subject, now, now);
    }
}
