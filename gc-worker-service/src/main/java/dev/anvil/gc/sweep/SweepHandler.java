package dev.anvil.gc.sweep;

import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.Task;
import dev.anvil.gc.lease.TaskHandler;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.model.DriveId;
import dev.anvil.model.task.TaskType;
import org.springframework.stereotype.Component;

/** Executes a sweep that an operator requested. */
@Component
final class SweepHandler implements TaskHandler {
    private final GarbageSweep sweep;

    SweepHandler(GarbageSweep sweep) {
        this.sweep = sweep;
    }

    @Override
    public TaskType type() {
        return TaskType.SWEEP_DRIVE;
    }

    @Override
    public TaskOutcome handle(Task task, LeaseCheck lease) throws InterruptedException {
        return new TaskOutcome.Done("deleted " + sweep.sweep(DriveId.parse(task.subject()), lease) + " shards");
    }
}
