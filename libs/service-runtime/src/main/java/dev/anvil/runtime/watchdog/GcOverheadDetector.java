package dev.anvil.runtime.watchdog;

import java.util.concurrent.TimeUnit;

/**
 * Decides whether the process does little else than full garbage collections.
 *
 * <p>A leaky bucket: time in full collections fills it, and time in which the program runs empties it twice as fast.
 * With a full heap, the program gets 2 % of the time, and the bucket is full after seven seconds. If other processes
 * use the processors, waiting for them looks like time of the program, and it takes up to twice as long.
 */
final class GcOverheadDetector {
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(7);
    private static final int LEAK = 2;

    /**
     * More time between two samples counts as this much. A single collection is that long if the heap was swapped out,
     * or if the machine or the process was suspended meanwhile.
     */
    private static final long MAX_STEP_NANOS = TimeUnit.SECONDS.toNanos(2);

    private long lastNanos;
    private long lastFullMillis;
    private long lastOtherMillis;
    private long level;

    GcOverheadDetector(long nanos, long fullMillis, long otherMillis) {
        lastNanos = nanos;
        lastFullMillis = fullMillis;
        lastOtherMillis = otherMillis;
    }

    /**
     * Adds a sample and returns whether the limit is reached.
     *
     * @param nanos the time, as from {@link System#nanoTime}
     * @param fullMillis the duration of all full collections since the start of the process
     * @param otherMillis the duration of all other collections, which neither fill nor empty the bucket
     */
    boolean isExcessive(long nanos, long fullMillis, long otherMillis) {
        long full = TimeUnit.MILLISECONDS.toNanos(fullMillis - lastFullMillis);
        long other = TimeUnit.MILLISECONDS.toNanos(otherMillis - lastOtherMillis);
        long program = Math.max(0, nanos - lastNanos - full - other);
        lastNanos = nanos;
        lastFullMillis = fullMillis;
        lastOtherMillis = otherMillis;
        level = Math.max(0, level + Math.min(full, MAX_STEP_NANOS) - LEAK * program);
        return level >= LIMIT_NANOS;
    }

    /** Returns whether the bucket is empty. */
    boolean isEmpty() {
        return level == 0;
    }
}
