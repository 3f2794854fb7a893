package dev.anvil.membership.gossip;

/** The state that a peer publishes about itself: {@code JOINING → UP → LEAVING}. */
public enum SelfReportedStatus {
    /** The peer has not found the configured peers yet. */
    JOINING,
    UP,
    /** The peer is shutting down. */
    LEAVING
}
