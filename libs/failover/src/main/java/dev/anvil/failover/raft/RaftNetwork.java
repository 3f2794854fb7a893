package dev.anvil.failover.raft;

import java.io.IOException;

/** Carries a message to {@link RaftRegister#receive} on another node, and returns the answer. */
@FunctionalInterface
public interface RaftNetwork {
    enum Kind {
        REQUEST_VOTE,
        APPEND_ENTRIES,
        INSTALL_SNAPSHOT,
        START_ELECTION,
        /** The receiver passes it on to the leader, which the sender does not know. */
        PROPOSAL,
        PROPOSAL_FOR_LEADER
    }

    /** Must fail if there is no answer within a few seconds. */
    byte[] call(String recipient, Kind kind, byte[] message) throws IOException;
}
