package dev.anvil.gc.lease;

/** Thrown if the lease of a task is lost. Another worker repeats the task. */
public final class LeaseLostException extends RuntimeException {
    LeaseLostException() {
        super("the lease has expired; another worker may be running the task");
    }
}
