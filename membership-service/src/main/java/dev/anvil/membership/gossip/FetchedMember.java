package dev.anvil.membership.gossip;

import java.time.Duration;
import java.util.Optional;

/**
 * What one member tells another about a third one.
 *
 * @param silence the age of the heartbeat if its author is suspect or down, and empty if it is healthy
 */
public record FetchedMember(MemberHeartbeat heartbeat, Optional<Duration> silence) {}
