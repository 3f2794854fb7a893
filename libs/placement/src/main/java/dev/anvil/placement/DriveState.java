package dev.anvil.placement;

/** The availability of a drive, as far as the cluster knows. */
public enum DriveState {
    /** Serves reads and writes. */
    UP,
    /** Recent heartbeats are missing. The node may only be busy, so writers find out whether it answers. */
    SUSPECT,
    /** Serves reads only: the drive is full, or an operator made it read-only. */
    READ_ONLY,
    /** Serves reads only, while its shards are moved to other drives. */
    DRAINING,
    /** Does not answer, or has failed. Its shards may come back. */
    DOWN,
    /** Removed for good. No longer counts as a drive of this region. */
    DECOMMISSIONED;

    public boolean takesNewShards() {
        return this == UP || this == SUSPECT;
    }

    public boolean isReadable() {
        return switch (this) {
            case UP, SUSPECT, READ_ONLY, DRAINING -> true;
            case DOWN, DECOMMISSIONED -> false;
        };
    }
}
