package dev.anvil.runtime.membership;

/**
 * The state of a node. A silent node goes through {@code JOINING → UP → SUSPECT → DOWN} and is then forgotten, or
 * {@code LOST} if it has drives; any message makes it {@code UP} again. A node that shuts down is removed at once, or
 * {@code DOWN} at once if it has drives.
 */
public enum NodeState {
    /** The node announces itself. */
    UP,
    /** An operator is emptying the node: it serves reads and takes no new shards. */
    DRAINING,
    /** The membership process of the node has not found the others yet. */
    JOINING,
    /**
     * The node was silent for a moment, or its stream broke. It gets new shards only while it answers promptly, and
     * other nodes are preferred for reads.
     */
    SUSPECT,
    /** The node was silent for so long that its drives count as unreachable. */
    DOWN,
    /** The node is not expected to return, although objects may have shards on its drives. */
    LOST,
    /** An operator has removed the node permanently. */
    DECOMMISSIONED;

    /** The constants are ordered from best to worst. */
    public boolean isWorseThan(NodeState other) {
        return compareTo(other) > 0;
    }

    /** Returns whether calling the node is worthwhile. A suspect node may well answer. */
    public boolean mayAnswer() {
        return switch (this) {
            case UP, SUSPECT, DRAINING -> true;
            case JOINING, DOWN, LOST, DECOMMISSIONED -> false;
        };
    }
}
