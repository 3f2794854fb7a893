package dev.anvil.gc.lease;

import dev.anvil.runtime.background.BackgroundTask;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/** The lease of a running task. */
final class HeldLease implements LeaseCheck {
    private final Task task;
    private final Runnable onLoss;
    private final Runnable progress = BackgroundTask.progressCallback();
    private final AtomicBoolean lost = new AtomicBoolean();
    private volatile long heldUntilNanos;

    HeldLease(Task task, Runnable onLoss, Duration length) {
        this.task = task;
        this.onLoss = onLoss;
        this.heldUntilNanos = System.nanoTime() + length.toNanos();
    }

    Task task() {
        return task;
    }

    @Override
    public boolean isHeld() {
        return !lost.get() && heldUntilNanos - System.nanoTime() > 0;
    }

    /** Handlers call this before each of their steps, so it shows that they do not hang. */
    @Override
    public void requireHeld() {
        progress.run();
        LeaseCheck.super.requireHeld();
    }

    void extended(long requestedAtNanos, Duration length) {
        // Counts from the request, because the queue may have started the lease before its response arrived.
        heldUntilNanos = requestedAtNanos + length.toNanos();
    }

    void markLost() {
        if (lost.compareAndSet(false, true)) {
            onLoss.run();
        }
    }
}
