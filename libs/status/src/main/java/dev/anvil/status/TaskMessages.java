package dev.anvil.status;

import dev.anvil.admin.v1.CountTasksResponse;
import dev.anvil.admin.v1.Task;
import dev.anvil.admin.v1.TaskCount;
import dev.anvil.admin.v1.TaskState;
import dev.anvil.admin.v1.TaskType;

/** What follows from the messages about background tasks. */
public final class TaskMessages {
    private TaskMessages() {}

    public static long count(CountTasksResponse tasks, TaskState state) {
        return tasks.getCountsList().stream()
                .filter(count -> count.getState() == state)
                .mapToLong(TaskCount::getCount)
                .sum();
    }

    public static long count(CountTasksResponse tasks, TaskType type, TaskState state) {
        return tasks.getCountsList().stream()
                .filter(count -> count.getType() == type && count.getState() == state)
                .mapToLong(TaskCount::getCount)
                .sum();
    }

    /** Returns the type of the model, which also knows the priority. */
    public static dev.anvil.model.task.TaskType typeOf(Task task) {
        return dev.anvil.model.task.TaskType.ofNumber(task.getTypeValue());
    }
}
