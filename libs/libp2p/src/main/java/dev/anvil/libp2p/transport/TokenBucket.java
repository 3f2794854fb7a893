package dev.anvil.libp2p.transport;

/**
 * A <a href="https://en.wikipedia.org/wiki/Token_bucket">token bucket</a>: allows an average rate and bursts of a few
 * seconds. The balance may become negative, which determines how long to pause.
 */
public final class TokenBucket {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final int BURST_SECONDS = 2;

    private final double perNano;
    private final double max;
    private double tokens;
    private long lastNanos;

    public TokenBucket(int perSecond, long nowNanos) {
        this.perNano = perSecond / NANOS_PER_SECOND;
        this.max = (double) perSecond * BURST_SECONDS;
        this.tokens = max;
        this.lastNanos = nowNanos;
    }

    private void refill(long nowNanos) {
        // The time may be that of a clock that was set back.
        long elapsedNanos = Math.max(0, nowNanos - lastNanos);
        tokens = Math.min(max, tokens + elapsedNanos * perNano);
        lastNanos = nowNanos;
    }

    boolean isOverdrawn(long nowNanos) {
        refill(nowNanos);
        return tokens < 0;
    }

    /** Takes tokens if there are enough. */
    public boolean tryTake(int wanted, long nowNanos) {
        refill(nowNanos);
        if (tokens < wanted) {
            return false;
        }
        tokens -= wanted;
        return true;
    }

    /** Takes tokens in any case and returns how many nanoseconds to wait before the next call. */
    public long take(int wanted, long nowNanos) {
        refill(nowNanos);
        tokens -= wanted;
        return tokens >= 0 ? 0 : (long) (-tokens / perNano);
    }
}
