package dev.anvil.model;

/** The claim of a piece of work to the time of a disk, from the strongest to the weakest (ADR 70). */
public enum Urgency {
    /** A client waits for the work. */
    CLIENT,
    /** The work repairs a blob that has no spare shard. It counts as a repair, but never waits. */
    RESCUE,
    /** The work restores lost redundancy, or frees space on a drive that is running out of it. */
    REPAIR,
    BACKGROUND
}
