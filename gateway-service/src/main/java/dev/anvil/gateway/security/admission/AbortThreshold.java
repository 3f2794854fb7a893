package dev.anvil.gateway.security.admission;

import java.time.Duration;

/** The rates below which a transfer may be ended if no place is free for another request. */
enum AbortThreshold {
    /** The part of a body that shows its right is small. */
    UNVERIFIED(new MinRate(32 << 10, Duration.ofSeconds(1))),
    ANONYMOUS(new MinRate(32 << 10, Duration.ofSeconds(2))),
    /** Far below what a slow mobile connection has. */
    SIGNED(new MinRate(16 << 10, Duration.ofSeconds(5))),
    /** For a user that has more than half of the places while another user waits. */
    OF_USER_WITH_MOST_PLACES(new MinRate(256 << 10, Duration.ofSeconds(1)));

    final MinRate minRate;

    AbortThreshold(MinRate minRate) {
        this.minRate = minRate;
    }
}
