package dev.anvil.gateway.security.admission;

import java.time.Duration;

/** The rates below which a transfer may be ended if no permit is free for another request. */
enum AbortThreshold {
    /** An unverified request gets the least time, because the part of its body that authorizes it is small. */
    UNVERIFIED(new MinRate(32 << 10, Duration.ofSeconds(1))),
    ANONYMOUS(new MinRate(32 << 10, Duration.ofSeconds(2))),
    /** The rate for users is far below that of a slow mobile connection. */
    SIGNED(new MinRate(16 << 10, Duration.ofSeconds(5))),
    /**
     * Applies to parked transfers when there is no spare capacity for another one. The grace period is long because
     * media players read in bursts.
     */
    PARKED(new MinRate(4 << 10, Duration.ofSeconds(15)));

    final MinRate minRate;

    AbortThreshold(MinRate minRate) {
        this.minRate = minRate;
    }
}
