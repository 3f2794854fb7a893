package dev.anvil.membership.gossip;

import java.util.List;

/** An action that the state machine requests. */
public sealed interface FailureDetectorAction {
    /** Publish the next heartbeat. */
    record PublishHeartbeat() implements FailureDetectorAction {}

    /** Ask any connected peer for the heartbeats that it knows. */
    record FetchPeers() implements FailureDetectorAction {}

    /** Ping a peer directly. */
    record Ping(PeerName peer) implements FailureDetectorAction {}

    /** Ask other peers to ping a peer, since only the connection to it may be broken. */
    record PingThrough(PeerName peer, List<PeerName> helpers) implements FailureDetectorAction {
        public PingThrough {
            helpers = List.copyOf(helpers);
        }
    }
}
