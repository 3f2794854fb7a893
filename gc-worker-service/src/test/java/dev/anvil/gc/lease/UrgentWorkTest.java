package dev.anvil.gc.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gc.LeasedTasks;
import dev.anvil.model.task.TaskType;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class UrgentWorkTest {
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final UrgentWork urgent = new UrgentWork(() -> now);

    @Test
    void repairsCountWhileTheyRunAndShortlyAfterwards() throws InterruptedException {
        assertThat(isRunningDuring(TaskType.REPAIR_BLOB, new TaskOutcome.Done("")))
                .isTrue();
        assertThat(urgent.isRunning()).isTrue();
        now = now.plusSeconds(2);
        assertThat(urgent.isRunning()).isFalse();
    }

    @Test
    void postponedDrainsAndOtherTasksAreNoBacklog() throws InterruptedException {
        assertThat(isRunningDuring(TaskType.DRAIN, new TaskOutcome.Postponed(Duration.ZERO, "")))
                .isTrue();
        assertThat(isRunningDuring(TaskType.SWEEP_DRIVE, new TaskOutcome.Done("")))
                .isFalse();
        assertThat(urgent.isRunning()).isFalse();
    }

    private boolean isRunningDuring(TaskType type, TaskOutcome outcome) throws InterruptedException {
        AtomicBoolean running = new AtomicBoolean();
        TaskHandler handler = urgent.observe(new TaskHandler() {
            @Override
            public TaskType type() {
                return type;
            }

            @Override
            public TaskOutcome handle(Task task, LeaseCheck lease) {
                running.set(urgent.isRunning());
                return outcome;
            }
        });
        assertThat(handler.handle(LeasedTasks.of(type, "", now), () -> true)).isEqualTo(outcome);
        return running.get();
    }
}
