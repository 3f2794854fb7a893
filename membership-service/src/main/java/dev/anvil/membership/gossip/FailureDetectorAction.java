package dev.anvil.membership.gossip;

import java.util.List;

/** An action that the state machine requests. */
public sealed interface FailureDetectorAction {
    /** Publish the next heartbeat. */
    record PublishHeartbeat() implements FailureDetectorAction {}

    /** Ask any connected member for the heartbeats that it knows. */
    record FetchMembers() implements FailureDetectorAction {}

    /** Ping a member directly. */
    record Ping(MemberId peer) implements FailureDetectorAction {}

    /** Ask other members to ping a member, since only the connection to it may be broken. */
    record PingThrough(MemberId peer, List<MemberId> helpers) implements FailureDetectorAction {
        public PingThrough {
            helpers = List.copyOf(helpers);
        }
    }
}
