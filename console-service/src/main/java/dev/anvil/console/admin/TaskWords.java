package dev.anvil.console.admin;

import dev.anvil.client.TaskInfo;

/** The words of the console for the types and states of background tasks. */
public final class TaskWords {
    /** Returns what a task of this type does, or the type itself if a later release has added it. */
    public String type(String type) {
        return switch (type) {
            case "reclaim-blob" -> "Free space";
            case "repair-blob" -> "Repair data";
            case "expire" -> "Apply lifecycle rules";
            case "drain" -> "Drain a drive";
            case "sweep-drive" -> "Clean up a drive";
            case "rebalance" -> "Rebalance";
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
    public String subject(TaskInfo task) {
        String kind = switch (task.type()) {
            case "reclaim-blob", "repair-blob" -> "Blob ";
            case "expire" -> "Bucket ";
            case "drain", "sweep-drive" -> "Drive ";
            case "rebalance" -> "Pass and range ";
            default -> "";
        };
        return kind + task.subject();
    }
}
