package dev.anvil.client;

import java.util.List;

/** The number of tasks by type and state, and the number of outbox entries that are not in the queue yet. */
public record TaskCounts(List<Count> counts, long outbox) {
    /** The number of tasks of one type in one state. */
    public record Count(String type, String state, long count) {}

    public static TaskCounts of(dev.anvil.admin.v1.CountTasksResponse response) {
        return new TaskCounts(
                response.getCountsList().stream()
                        .map(count -> new Count(
                                ProtoEnumNames.of(count.getType().name(), "TASK_TYPE_"),
                                ProtoEnumNames.of(count.getState().name(), "TASK_STATE_"),
                                count.getCount()))
                        .toList(),
                response.getOutbox());
    }

    /** Returns the number of tasks in a state. An empty type means all types. */
    public long count(String type, String state) {
        return counts.stream()
                .filter(count -> count.state().equals(state)
                        && (type.isEmpty() || count.type().equals(type)))
                .mapToLong(Count::count)
                .sum();
    }
}
