package dev.anvil.membership.gossip;

/** The reasons for dropping a message of another peer. */
public enum MessageDropReason {
    /** The message cannot be parsed. */
    MALFORMED,
    /** The message is not signed with this cluster's secret. */
    SIGNATURE,
    /** The message names another peer than its sender. */
    AUTHOR,
    /** The sender belongs to another region. */
    REGION,
    /** The message is too old by the sender's clock. */
    STALE,
    /** The message is from the future by the sender's clock. */
    FUTURE,
    /** The message was received before, or after a newer one. */
    REPLAYED,
    /** The message has an older incarnation than the last one. */
    ROLLED_BACK,
    /** A second running process uses the key of another peer. */
    CLAIMED_TWICE,
    /** The maximum number of peers is reached. */
    FULL
}
