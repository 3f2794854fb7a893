package dev.anvil.placement;

import dev.anvil.model.Urgency;

/** Why a blob gets new shards, in the order of precedence, and how much of the disks' time that may take. */
public enum Goal {
    /** Shards are lost, and one more failure would make the blob unreadable. */
    RESCUE(Urgency.RESCUE),
    REPAIR(Urgency.REPAIR),
    DRAIN(Urgency.REPAIR),
    /** The blob is complete, but the loss of one node or disk would make it unreadable. */
    SURVIVAL(Urgency.REPAIR),
    /** The blob gets a safer or smaller layout. */
    LAYOUT(Urgency.BACKGROUND),
    EVEN_DRIVES(Urgency.BACKGROUND);

    private final Urgency urgency;

    Goal(Urgency urgency) {
        this.urgency = urgency;
    }

    public Urgency urgency() {
        return urgency;
    }

    public boolean isRepair() {
        return this == RESCUE || this == REPAIR;
    }

    /** Returns whether the blob is complete and on drives that stay. An operator can pause this work. */
    public boolean isRebalancing() {
        return compareTo(DRAIN) > 0;
    }
}
