package dev.anvil.gateway.security.admission;

import java.time.Duration;

/** The rates below which a transfer may be ended if no permit is free for another request. */
enum AbortThreshold {
    /** The part of a body that shows its right is small. */
    UNVERIFIED(new MinRate(32 << 10, Duration.ofSeconds(1))),
    ANONYMOUS(new MinRate(32 << 10, Duration.ofSeconds(2))),
    /** Far below what a slow mobile connection has. */
    SIGNED(new MinRate(16 << 10, Duration.ofSeconds(5))),
    /** For transfers without a permit, if there is no room for another one. Players read in bursts. */
    PARKED(new MinRate(4 << 10, Duration.ofSeconds(15)));

    final MinRate minRate;

    AbortThreshold(MinRate minRate) {
        this.minRate = minRate;
    }
}
