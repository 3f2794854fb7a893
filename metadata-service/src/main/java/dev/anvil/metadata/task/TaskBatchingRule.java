package dev.anvil.metadata.task;

import dev.anvil.model.task.TaskType;
import java.util.Set;

/**
 * Describes which tasks a worker processes in batches.
 *
 * @param types the types of such tasks
 * @param maxSize the maximum size of a batch, which counts as one task for the limit of a lease request
 */
public record TaskBatchingRule(Set<TaskType> types, int maxSize) {
    private static final int MAX_SIZE = 64;

    public TaskBatchingRule {
        types = Set.copyOf(types);
        maxSize = Math.clamp(maxSize, 1, MAX_SIZE);
    }
}
