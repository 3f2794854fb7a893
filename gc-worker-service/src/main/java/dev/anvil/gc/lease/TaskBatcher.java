package dev.anvil.gc.lease;

import dev.anvil.catalogue.queue.Task;
import dev.anvil.model.task.TaskType;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Groups leased tasks into batches. */
final class TaskBatcher {
    private TaskBatcher() {}

    /**
     * Returns batches of one task, or of several of a type that is processed together, in the order of their first
     * tasks.
     */
    static List<List<Task>> batch(List<Task> tasks, Set<TaskType> batchedTypes) {
        List<List<Task>> batches = new ArrayList<>();
        Map<TaskType, List<Task>> open = new EnumMap<>(TaskType.class);
        for (Task task : tasks) {
            List<Task> batch = open.get(task.type());
            if (batch == null || batch.size() == TaskBatchHandler.MAX_TASKS) {
                batch = new ArrayList<>();
                batches.add(batch);
                if (batchedTypes.contains(task.type())) {
                    open.put(task.type(), batch);
                }
            }
            batch.add(task);
        }
        return batches;
    }
}
