// SPDX-License-Identifier: Apache-2.0
package dev.anvil.status;

import dev.anvil.admin.v1.ListTasksRequest;
import dev.anvil.admin.v1.ListTasksResponse;
import dev.anvil.admin.v1.Task;
import dev.anvil.admin.v1.TaskState;
import dev.anvil.admin.v1.TaskType;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The reasons for which workers have put off the drains of drives, by the id of the drive. */
public record DrainDelays(Map<String, String> reasons) {
    private static final int MAX_TASKS = 1_000;
    private static final Set<TaskState> WAITING =
            Set.of(TaskState.TASK_STATE_PENDING, TaskState.TASK_STATE_DEAD_LETTER);

    public static DrainDelays read(Function<ListTasksRequest, ListTasksResponse> listTasks) {
        ListTasksRequest drains = ListTasksRequest.newBuilder()
                .setType(TaskType.TASK_TYPE_DRAIN)
                .setLimit(MAX_TASKS)
                .build();
        return new DrainDelays(listTasks.apply(drains).getTasksList().stream()
                .filter(task -> WAITING.contains(task.getState())
                        && !task.getLastError().isEmpty())
                .collect(Collectors.toMap(Task::getSubject, Task::getLastError, (_, later) -> later)));
    }

    public Optional<String> ofAny(Collection<String> drives) {
        return drives.stream().filter(reasons::containsKey).findFirst().map(reasons::get);
    }
}
