package dev.anvil.metadata.history;

import java.time.Duration;

/** The end of the time that a loop may take. It is also reached if the thread is interrupted. */
record LoopDeadline(long endNanos) {
    static LoopDeadline of(Duration time) {
        return new LoopDeadline(System.nanoTime() + time.toNanos());
    }

    boolean isReached() {
        return System.nanoTime() - endNanos >= 0 || Thread.currentThread().isInterrupted();
    }
}
