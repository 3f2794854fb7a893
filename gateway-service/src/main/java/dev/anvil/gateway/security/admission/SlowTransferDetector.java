package dev.anvil.gateway.security.admission;

import java.util.Arrays;
import java.util.Comparator;
import java.util.function.LongSupplier;

/**
 * Measures whether a client sends its request and reads its response fast enough. Only the time in which the gateway
 * waits for the client counts.
 *
 * <p>For each minimum rate, the detector keeps the time for which the client may still be silent, like a token bucket.
 * Waiting decreases that time, and transferred bytes increase it up to the grace period. A fast start therefore does
 * not excuse a slow continuation.
 */
public final class SlowTransferDetector {
    /** The transfer that is furthest behind comes first. */
    public static final Comparator<SlowTransferDetector> SLOWEST_FIRST =
            Comparator.comparingLong(transfer -> transfer.leftNanos(AbortThreshold.SIGNED));

    private static final AbortThreshold[] THRESHOLDS = AbortThreshold.values();

    /** The connection of the client. */
    @FunctionalInterface
    public interface Connection {
        Connection NONE = _ -> {};

        /**
         * Ends the client's input, so that a thread that waits for it continues and can still send an error response.
         * If the response has started, ends the output as well.
         */
        void abort(boolean responding);
    }

    private final MinRate minRate;
    private final Connection connection;
    private final ConnectionCost cost;
    private final LongSupplier clock;
    /** The time that the client has left for each of the {@link #THRESHOLDS}, and last for {@link #minRate}. */
    private final long[] leftNanos;

    private boolean waiting;
    private long countedUpTo;
    private long countableNanos = Long.MAX_VALUE;
    private long socketBytes;
    private volatile boolean responding;
    private volatile boolean evicted;

    public SlowTransferDetector(MinRate minRate, Connection connection, LongSupplier clock) {
        this(minRate, connection, ConnectionCost.NONE, clock);
    }

    SlowTransferDetector(MinRate minRate, Connection connection, ConnectionCost cost, LongSupplier clock) {
        this.cost = cost;
        this.minRate = minRate;
        this.connection = connection;
        this.clock = clock;
        this.leftNanos = new long[THRESHOLDS.length + 1];
        Arrays.setAll(leftNanos, i -> rate(i).grace().toNanos());
    }

    private MinRate rate(int index) {
        return index < THRESHOLDS.length ? THRESHOLDS[index].minRate : minRate;
    }

    public void responseStarted() {
        responding = true;
    }

    public ConnectionCost cost() {
        return cost;
    }

    boolean isResponding() {
        return responding;
    }

    /**
     * Renews the grace periods when a parked transfer resumes, so that its pause does not get it evicted as soon as it
     * has a permit. That of {@link #minRate} is renewed only for downloads, which may pause, unlike uploads.
     */
    synchronized void forgivePause() {
        for (int i = 0; i < leftNanos.length; i++) {
            if (i == AbortThreshold.PARKED.ordinal()) {
                leftNanos[i] = Math.max(0, leftNanos[i]);
            } else if (i < THRESHOLDS.length || responding) {
                leftNanos[i] = rate(i).grace().toNanos();
            }
        }
    }

    /** Called before the gateway waits for the client. */
    public synchronized void startWait() {
        countedUpTo = clock.getAsLong();
        waiting = true;
    }

    /** Called after the wait, with the number of transferred bytes that were not yet counted. */
    public synchronized void endWait(long bytes) {
        addBytes(bytes);
        waiting = false;
    }

    /** Counts transferred bytes while the gateway still waits for more. */
    public synchronized void addBytes(long bytes) {
        countWait();
        for (int i = 0; i < leftNanos.length; i++) {
            MinRate rate = rate(i);
            long unseenBytes = responding && i == AbortThreshold.PARKED.ordinal() ? socketBytes : 0;
            long most = Math.max(leftNanos[i], rate.grace().toNanos() + rate.nanosFor(unseenBytes));
            leftNanos[i] = Math.min(most, leftNanos[i] + rate.nanosFor(bytes));
        }
    }

    /**
     * A parked download gets the time to read what its socket holds. Its progress may not show earlier, because a
     * socket accepts nothing after it was made smaller, or while the system is short of memory for TCP.
     */
    public synchronized void setSocketBytes(long bytes) {
        socketBytes = bytes;
    }

    /** Counts at most this much more waiting. If a busy gateway overruns its own timeout, the client is not slow. */
    public synchronized void limitWait(long nanos) {
        countWait();
        countableNanos = nanos;
    }

    private void countWait() {
        if (waiting) {
            long now = clock.getAsLong();
            long waited = Math.clamp(countableNanos, 0, now - countedUpTo);
            countableNanos -= waited;
            for (int i = 0; i < leftNanos.length; i++) {
                leftNanos[i] -= waited;
            }
            countedUpTo = now;
        }
    }

    public synchronized boolean isTooSlow() {
        countWait();
        return minRate.bytesPerSecond() > 0 && leftNanos[THRESHOLDS.length] < 0;
    }

    boolean isBelow(AbortThreshold threshold) {
        return leftNanos(threshold) < 0;
    }

    private synchronized long leftNanos(AbortThreshold threshold) {
        countWait();
        return leftNanos[threshold.ordinal()];
    }

    /** Ends the transfer in favour of another request. */
    public void evict() {
        evicted = true;
        abort();
    }

    public boolean isEvicted() {
        return evicted;
    }

    public void abort() {
        connection.abort(responding);
    }
}
