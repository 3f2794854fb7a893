package dev.anvil.gateway.security.admission;

import java.time.Duration;

/**
 * The minimum rate of a transfer. A client may fall behind it by the grace period.
 *
 * @param bytesPerSecond 0 for none
 * @param grace how long the gateway waits for a client that transfers nothing
 */
public record MinRate(int bytesPerSecond, Duration grace) {
    public static final MinRate NONE = new MinRate(0, Duration.ZERO);

    /** Returns the time in which this number of bytes is due. */
    long nanosFor(long bytes) {
        return bytesPerSecond == 0 ? 0 : (long) (bytes * 1e9 / bytesPerSecond);
    }
}
