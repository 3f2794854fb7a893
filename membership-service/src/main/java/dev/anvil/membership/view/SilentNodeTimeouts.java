package dev.anvil.membership.view;

import java.time.Duration;

/**
 * The timeouts for silent nodes.
 *
 * @param suspectAfter the silence after which a node is suspect
 * @param downAfter the silence after which it is down
 * @param pruneAfter the silence after which it is forgotten, or lost if it has drives
 * @param settleFor how long after its start a peer's view may lack nodes that have not connected yet
 * @param useEvery the minimum interval between two views that differ only in the usage of drives
 */
public record SilentNodeTimeouts(
        Duration suspectAfter, Duration downAfter, Duration pruneAfter, Duration settleFor, Duration useEvery) {
    public SilentNodeTimeouts {
        if (suspectAfter.isNegative() || suspectAfter.isZero()) {
            throw new IllegalArgumentException("suspect-after must be positive, for example 3s");
        }
        if (suspectAfter.compareTo(downAfter) >= 0 || downAfter.compareTo(pruneAfter) >= 0) {
            throw new IllegalArgumentException("suspect-after (" + suspectAfter + ") must be shorter than down-after ("
                    + downAfter + "), and that shorter than prune-after (" + pruneAfter + ")");
        }
        if (settleFor.isNegative() || useEvery.isNegative()) {
            throw new IllegalArgumentException("settle-for and use-every must not be negative");
        }
    }
}
