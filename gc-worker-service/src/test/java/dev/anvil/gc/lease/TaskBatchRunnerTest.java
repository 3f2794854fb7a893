package dev.anvil.gc.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gc.LeasedTasks;
import dev.anvil.model.task.TaskType;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TaskBatchRunnerTest {
    private final FakeQueue queue = new FakeQueue();
    private final LeaseRenewer renewer = new LeaseRenewer(queue.client, Duration.ofMinutes(1));
    private final Map<Long, String> ended = new TreeMap<>();
    private final List<Integer> sizes = new ArrayList<>();

    private interface Handling {
        TaskOutcome of(Task task);
    }

    @Test
    void reportsCompletedTasksInOneCall() {
        run(
                5,
                task -> task.id() == 3
                        ? new TaskOutcome.Postponed(Duration.ofSeconds(9), "unavailable")
                        : new TaskOutcome.Done(""));

        assertThat(sizes).containsExactly(5);
        assertThat(queue.completions).containsExactly(4);
        assertThat(queue.results)
                .hasSize(5)
                .containsEntry(3L, "postponed 9 s: unavailable")
                .containsEntry(5L, "done");
        assertThat(ended).containsEntry(3L, "postponed").containsEntry(5L, "done");
        assertThat(renewer.held()).isEmpty();
    }

    @Test
    void failureOfOneTaskDoesNotRepeatTheOthers() {
        run(
                2,
                task -> task.id() == 2
                        ? new TaskOutcome.Failed(new IllegalStateException("too few shards"))
                        : new TaskOutcome.Done(""));

        assertThat(sizes).containsExactly(2);
        assertThat(queue.results).containsEntry(1L, "done").containsEntry(2L, "failed: too few shards");
    }

    @Test
    void repeatsTasksOneByOneAfterAFailure() {
        run(4, task -> {
            if (task.id() == 2) {
                throw new IllegalStateException("a layout is corrupt");
            }
            return new TaskOutcome.Done("");
        });

        assertThat(sizes).containsExactly(4, 1, 1, 1, 1);
        assertThat(queue.results)
                .containsEntry(1L, "done")
                .containsEntry(2L, "failed: a layout is corrupt")
                .containsEntry(3L, "done")
                .containsEntry(4L, "done");
        assertThat(ended).hasSize(4).containsEntry(2L, "failed");
    }

    @Test
    void doesNotRepeatTasksIfTheCatalogueIsUnavailable() {
        run(4, _ -> {
            throw ServiceFailure.unavailable("the catalogue is unavailable", new IllegalStateException());
        });

        assertThat(sizes).containsExactly(4);
        assertThat(ended)
                .hasSize(4)
                .allSatisfy((_, outcome) -> assertThat(outcome).isEqualTo("postponed"));
    }

    @Test
    void doesNotCompleteTasksOfOtherWorkers() {
        queue.lostLeases.add(2L);

        run(3, _ -> new TaskOutcome.Done(""));

        assertThat(queue.results).containsOnlyKeys(1L, 3L);
        assertThat(ended).containsEntry(1L, "done").containsEntry(2L, "lost").containsEntry(3L, "done");
    }

    @Test
    void lostLeaseAffectsOnlyItsOwnTask() {
        run(3, task -> {
            renewer.held().stream().filter(lease -> lease.task().id() == 1).forEach(HeldLease::markLost);
            return new TaskOutcome.Done("");
        });

        assertThat(Thread.interrupted()).isFalse();
        assertThat(queue.results).containsOnlyKeys(2L, 3L);
        assertThat(ended).containsEntry(1L, "lost").containsEntry(2L, "done");
    }

    @Test
    void handlerIsInterruptedWhenAllLeasesAreLost() {
        run(3, _ -> {
            renewer.held().forEach(HeldLease::markLost);
            return new TaskOutcome.Done("");
        });

        assertThat(Thread.interrupted()).isTrue();
        assertThat(queue.results).isEmpty();
        assertThat(ended)
                .hasSize(3)
                .allSatisfy((_, outcome) -> assertThat(outcome).isEqualTo("lost"));
    }

    @Test
    void unavailableQueueIsNoFailure() {
        run(2, _ -> {
            queue.unavailable = true;
            return new TaskOutcome.Done("");
        });

        assertThat(ended).containsEntry(1L, "unreported").containsEntry(2L, "unreported");
    }

    @Test
    void groupsTasksOfBatchedTypes() {
        List<Task> tasks = new ArrayList<>(tasks(TaskBatchHandler.MAX_TASKS + 1));
        tasks.add(1, LeasedTasks.of(900, TaskType.REPAIR_BLOB, "r", Instant.EPOCH, Instant.EPOCH));
        tasks.add(LeasedTasks.of(901, TaskType.REPAIR_BLOB, "r", Instant.EPOCH, Instant.EPOCH));

        assertThat(Worker.batch(tasks, Set.of(TaskType.RECLAIM_BLOB)))
                .extracting(List::size)
                .containsExactly(TaskBatchHandler.MAX_TASKS, 1, 1, 1);
    }

    private void run(int tasks, Handling handling) {
        TaskBatchHandler handler = new TaskBatchHandler() {
            @Override
            public TaskType type() {
                return TaskType.RECLAIM_BLOB;
            }

            @Override
            public Map<Task, TaskOutcome> handle(Map<Task, LeaseCheck> batch) {
                sizes.add(batch.size());
                Map<Task, TaskOutcome> outcomes = new HashMap<>();
                batch.keySet().forEach(task -> outcomes.put(task, handling.of(task)));
                return outcomes;
            }
        };
        TaskOutcomeReporter reporter = new TaskOutcomeReporter(queue.client, InstantSource.system());
        new TaskBatchRunner(handler, renewer, reporter, (task, outcome) -> ended.put(task.id(), outcome))
                .perform(tasks(tasks));
    }

    private List<Task> tasks(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(id -> queue.add(id, TaskType.RECLAIM_BLOB))
                .toList();
    }
}
