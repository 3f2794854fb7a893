package dev.anvil.console.admin;

import dev.anvil.admin.v1.Task;
import dev.anvil.admin.v1.TaskType;
import dev.anvil.status.EnumWords;
import java.util.List;

/** The words of the console for the types and states of background tasks. */
public final class TaskWords {
    static final List<String> TYPES =
            EnumWords.constants(TaskType.class).map(EnumWords::of).toList();

    /** Returns what a task of this type does, or the type itself if a later release has added it. */
    public String type(String type) {
        return switch (type) {
            case "reclaim-blob" -> "Free space";
            case "repair-blob" -> "Repair data";
            case "expire" -> "Apply lifecycle rules";
            case "sweep-drive" -> "Clean up a drive";
            case "rebalance" -> "Drain or rebalance";
            default -> type;
        };
    }

    public String state(String state) {
        return switch (state) {
            case "dead-letter" -> "Failed";
            case "running" -> "Running";
            case "pending" -> "Waiting";
            default -> state;
        };
    }

    /** Returns the subject with its kind, such as "Bucket photos". */
    public String subject(Task task) {
        String kind = switch (task.getType()) {
            case TASK_TYPE_RECLAIM_BLOB, TASK_TYPE_REPAIR_BLOB -> "Blob ";
            case TASK_TYPE_EXPIRE -> "Bucket ";
            case TASK_TYPE_SWEEP_DRIVE -> "Drive ";
            case TASK_TYPE_REBALANCE -> "Pass and range ";
            case TASK_TYPE_UNSPECIFIED, UNRECOGNIZED -> "";
        };
        return kind + task.getSubject();
    }
}
