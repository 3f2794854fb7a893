package dev.anvil.gc.lease;

import dev.anvil.model.task.TaskType;

/** Executes tasks of one type. Must be idempotent, since a task may be executed several times, even concurrently. */
public interface TaskHandler {
    TaskType type();

    /**
     * Executes a task. Must check the catalogue first, because a task is a hint that may be late, repeated or wrong.
     *
     * @param lease to be checked between steps; the handler must stop if it is lost
     */
    TaskOutcome handle(Task task, LeaseCheck lease) throws InterruptedException;
}
