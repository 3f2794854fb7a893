package dev.anvil.membership.gossip;

import java.time.Duration;
import java.util.Optional;

/**
 * What one peer tells another about a third one.
 *
 * @param silence the age of the heartbeat if its author is suspect or down, and empty if it is healthy
 */
public record FetchedPeer(PeerHeartbeat heartbeat, Optional<Duration> silence) {}
