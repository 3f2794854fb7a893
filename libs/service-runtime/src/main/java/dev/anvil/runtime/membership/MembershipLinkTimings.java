package dev.anvil.runtime.membership;

import java.time.Duration;

/**
 * The intervals and timeouts of the connection to membership.
 *
 * @param heartbeat the interval between announcements
 * @param firstViewWithin how long a peer may take to send its first view before the next one is tried
 * @param silenceLimit how long a peer may be silent later; it repeats its view every few seconds
 * @param firstBackoff the pause after the first failure, which doubles with each further one
 * @param maxBackoff the maximum pause. It must be shorter than a peer's settling time, otherwise the peer's first
 * complete view would lack this service
 */
public record MembershipLinkTimings(
        Duration heartbeat,
        Duration firstViewWithin,
        Duration silenceLimit,
        Duration firstBackoff,
        Duration maxBackoff) {
    public static final MembershipLinkTimings DEFAULT = new MembershipLinkTimings(
            Duration.ofSeconds(1),
            Duration.ofSeconds(5),
            Duration.ofSeconds(15),
            Duration.ofMillis(50),
            Duration.ofSeconds(1));
}
