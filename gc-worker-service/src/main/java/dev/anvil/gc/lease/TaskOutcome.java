package dev.anvil.gc.lease;

import java.time.Duration;

/** The outcome of a task. */
public sealed interface TaskOutcome {
    /** The task is complete. */
    record Done(String description) implements TaskOutcome {}

    /** One task of a batch has failed. A handler of single tasks throws the exception instead. */
    record Failed(RuntimeException failure) implements TaskOutcome {}

    /** The task cannot be completed now for an external reason, which does not count as a failed attempt. */
    record Postponed(Duration delay, String reason) implements TaskOutcome {
        public Postponed {
            if (delay.isNegative()) {
                throw new IllegalArgumentException("cannot wait for " + delay);
            }
        }
    }
}
