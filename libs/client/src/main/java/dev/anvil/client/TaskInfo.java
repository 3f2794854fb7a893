package dev.anvil.client;

import dev.anvil.model.task.TaskType;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** A background task that is pending, running or has failed permanently. */
public record TaskInfo(
        long taskId,
        String type,
        String priority,
        String state,
        String region,
        String subject,
        int attempts,
        String lastError,
        Instant due,
        Instant created) {
    /** Returns the names of all task types. */
    public static List<String> types() {
        return Stream.of(TaskType.values())
                .filter(type -> type != TaskType.UNKNOWN)
                .map(TaskType::toString)
                .toList();
    }

    static TaskInfo of(dev.anvil.admin.v1.Task task) {
        TaskType type = TaskType.ofNumber(task.getTypeValue());
        return new TaskInfo(
                task.getTaskId(),
                type.toString(),
                type.priority().toString(),
                ProtoEnumNames.of(task.getState().name(), "TASK_STATE_"),
                task.getRegion(),
                task.getSubject(),
                task.getAttempts(),
                task.getLastError(),
                Instant.ofEpochMilli(task.getDueMillis()),
                Instant.ofEpochMilli(task.getCreatedMillis()));
    }
}
