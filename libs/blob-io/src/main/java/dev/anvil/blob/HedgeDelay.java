package dev.anvil.blob;

import java.time.Duration;
import java.util.Arrays;

/**
 * The delay before another shard is requested instead of a slow one: a multiple of the time in which nearly all recent
 * units arrived, over all reads of the process.
 */
final class HedgeDelay {
    private static final int SAMPLES = 512;
    private static final int RECALCULATE_EVERY = 64;
    private static final double PERCENTILE = 0.95;
    private static final int MULTIPLIER = 3;

    private final long minNanos;
    private final long maxNanos;
    private final long[] samples = new long[SAMPLES];
    private int count;
    private volatile long delayNanos;

    HedgeDelay(Duration min, Duration max) {
        this.minNanos = min.toNanos();
        this.maxNanos = max.toNanos();
        // Starts with the maximum, because everything is slow while the process warms up.
        this.delayNanos = maxNanos;
    }

    /** Returns the delay for a read that takes this many units in one access. */
    long nanos(int units) {
        return Math.clamp(units * minNanos, delayNanos, maxNanos);
    }

    synchronized void addSample(long nanos) {
        samples[count % SAMPLES] = nanos;
        count++;
        if (count % RECALCULATE_EVERY == 0) {
            long[] sorted = Arrays.copyOf(samples, Math.min(count, SAMPLES));
            Arrays.sort(sorted);
            long typical = sorted[(int) (sorted.length * PERCENTILE)];
            delayNanos = Math.clamp(typical * MULTIPLIER, minNanos, maxNanos);
        }
        if (count >= 2 * SAMPLES) {
            count -= SAMPLES;
        }
    }
}
