package dev.anvil.failover;

/** What a node does next with its files or its server. It takes one step at a time, and reports the result. */
public sealed interface FailoverStep {
    /** Writes the roster durably, so that the node does not return to an earlier term after a restart. */
    record Save(Roster roster) implements FailoverStep {}

    /** Runs the server as a standby without a primary, and reads the end of its log. A primary is killed first. */
    record ReadLog() implements FailoverStep {}

    /**
     * Replaces the data by a copy of the primary's. The old data stays until the copy is complete, if there is room.
     *
     * @param mayDeleteFirst whether all other members have the catalogue
     */
    record Copy(CopyReason reason, boolean mayDeleteFirst) implements FailoverStep {}

    /**
     * Has the result of a copy, but fetches only what has changed since the logs diverged. The node has no data in the
     * meantime, and none after an interruption.
     */
    record Rewind() implements FailoverStep {}

    /**
     * Connects the standby to the primary, unless it is connected, and checks whether it makes progress.
     *
     * @param confirms false for a learner
     */
    record Follow(boolean confirms) implements FailoverStep {}

    record Promote(int timeline) implements FailoverStep {}

    /**
     * Applies the settings of the primary, and asks it about its standbys.
     *
     * @param confirmations for how many standbys a commit waits
     */
    record Supervise(Roster roster, int confirmations) implements FailoverStep {}

    /** Writes a checkpoint while the primary still serves, so that it can stop quickly. */
    record Checkpoint() implements FailoverStep {}

    /** Shuts the primary down, which sends its whole log to the standbys. It can then follow without a new copy. */
    record StopPrimary() implements FailoverStep {}

    /** Restarts the server as the single member of a new generation, with a new id. This is the last step. */
    record ContinueAlone() implements FailoverStep {}

    /** Gives up the id and the data, because they are no longer listed or were rolled back. This is the last step. */
    record Leave(Roster roster, boolean rolledBack) implements FailoverStep {}
}
