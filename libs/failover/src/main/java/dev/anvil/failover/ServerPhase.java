package dev.anvil.failover;

/** What the PostgreSQL server of a node does in the current term. */
public enum ServerPhase {
    /** It has not read its log in this term yet. */
    UNKNOWN,
    /** It has no data, or cannot read it. */
    UNUSABLE,
    /** It receives nothing, and the end of its log is known. */
    FENCED,
    /** It is copied or rewound. */
    COPYING,
    FOLLOWING,
    PROMOTING,
    PRIMARY,
    /** The primary has ended its sessions, and sends the rest of its log to the standbys. */
    STOPPING;

    public boolean leads() {
        return this == PROMOTING || this == PRIMARY || this == STOPPING;
    }
}
