package dev.anvil.catalogue.peer;

import dev.anvil.catalogue.queue.Task;
import dev.anvil.model.RegionName;
import dev.anvil.model.task.TaskState;
import dev.anvil.model.task.TaskType;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Instant;

/** Converts background tasks. */
public final class TaskProtoConverter {
    private TaskProtoConverter() {}

    public static dev.anvil.admin.v1.Task message(Task task) {
        return dev.anvil.admin.v1.Task.newBuilder()
                .setTaskId(task.id())
                .setTypeValue(task.type().number())
                .setRegion(task.region().value())
                .setSubject(task.subject())
                .setState(message(task.state()))
                .setAttempts(task.attempts())
                .setLastError(task.lastError())
                .setDueMillis(task.due().toEpochMilli())
                .setCreatedMillis(task.created().toEpochMilli())
                .setFence(task.fence())
                .build();
    }

    public static Task task(dev.anvil.admin.v1.Task message) {
        return new Task(
                message.getTaskId(),
                type(message.getType()),
                new RegionName(message.getRegion()),
                message.getSubject(),
                state(message.getState()),
                message.getAttempts(),
                message.getLastError(),
                Instant.ofEpochMilli(message.getDueMillis()),
                Instant.ofEpochMilli(message.getCreatedMillis()),
                message.getFence());
    }

    /** The switch has no default, so that the compiler reports types of the contract that are missing here. */
    public static TaskType type(dev.anvil.admin.v1.TaskType type) {
        return switch (type) {
            case TASK_TYPE_RECLAIM_BLOB -> TaskType.RECLAIM_BLOB;
            case TASK_TYPE_REPAIR_BLOB -> TaskType.REPAIR_BLOB;
            case TASK_TYPE_EXPIRE -> TaskType.EXPIRE;
            case TASK_TYPE_DRAIN -> TaskType.DRAIN;
            case TASK_TYPE_SWEEP_DRIVE -> TaskType.SWEEP_DRIVE;
            case TASK_TYPE_REBALANCE -> TaskType.REBALANCE;
            case TASK_TYPE_UNSPECIFIED, UNRECOGNIZED -> TaskType.UNKNOWN;
        };
    }

    public static dev.anvil.admin.v1.TaskState message(TaskState state) {
        return switch (state) {
            case PENDING -> dev.anvil.admin.v1.TaskState.TASK_STATE_PENDING;
            case RUNNING -> dev.anvil.admin.v1.TaskState.TASK_STATE_RUNNING;
            case DEAD_LETTER -> dev.anvil.admin.v1.TaskState.TASK_STATE_DEAD_LETTER;
        };
    }

    public static TaskState state(dev.anvil.admin.v1.TaskState state) {
        return switch (state) {
            case TASK_STATE_PENDING -> TaskState.PENDING;
            case TASK_STATE_RUNNING -> TaskState.RUNNING;
            case TASK_STATE_DEAD_LETTER -> TaskState.DEAD_LETTER;
            case TASK_STATE_UNSPECIFIED, UNRECOGNIZED ->
                throw ServiceFailure.invalid("a task state that this version of Anvil does not support");
        };
    }
}
