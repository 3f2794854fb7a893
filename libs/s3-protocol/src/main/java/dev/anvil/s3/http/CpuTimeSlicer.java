package dev.anvil.s3.http;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets other requests run during a long computation. The JVM does not interrupt virtual threads, so a few computations
 * could otherwise occupy all processors until they end. After their first slice, all long computations together use at
 * most half of the processors. Short requests therefore do not have to wait for a slice of each of them.
 */
public final class CpuTimeSlicer {
    private static final long MAX_NANOS = Duration.ofMillis(2).toNanos();

    private static final Turns TURNS =
            new Turns(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));

    private long began = System.nanoTime();

    /** Called by the computation at short intervals. */
    public void pauseIfOver() {
        long now = System.nanoTime();
        if (now - began > MAX_NANOS) {
            // At least a short pause. Thread.yield() would continue with the same thread if the others wait in another
            // queue.
            LockSupport.parkNanos(Math.max(1, TURNS.waitAfter(now - began, now)));
            began = System.nanoTime();
        }
    }

    /** Called after the computation has waited for something, such as input. */
    public void exclude(long nanos) {
        began += nanos;
    }

    /** Assigns the processors for long computations to one after another. */
    static final class Turns {
        private final int processors;
        /** When the slices that have ended until now would have ended on these processors alone. */
        private final AtomicLong paidUntil = new AtomicLong(System.nanoTime());

        Turns(int processors) {
            this.processors = processors;
        }

        /** Returns how long a computation has to wait after a slice of this duration. */
        long waitAfter(long sliceNanos, long now) {
            long before = paidUntil.getAndUpdate(paid -> Math.max(paid - now, 0) + now + sliceNanos / processors);
            return Math.max(0, before - now);
        }
    }
}
