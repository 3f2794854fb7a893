package dev.anvil.membership.gossip;

import java.time.Duration;

/**
 * The intervals and timeouts of gossip.
 *
 * @param gossipEvery the interval between two heartbeats of a peer
 * @param suspectAfter the silence after which a peer is suspect
 * @param downAfter the silence after which a peer is down
 * @param pruneAfter the silence after which a peer is forgotten
 * @param tolerance the maximum difference between the clocks of two peers
 */
public record GossipTimings(
        Duration gossipEvery, Duration suspectAfter, Duration downAfter, Duration pruneAfter, Duration tolerance) {
    public GossipTimings {
        if (!gossipEvery.isPositive() || gossipEvery.multipliedBy(2).compareTo(suspectAfter) > 0) {
            throw new IllegalArgumentException(
                    "gossip-every (" + gossipEvery + ") must be at most half of suspect-after (" + suspectAfter
                            + "), so that one lost message does not make a peer suspect");
        }
        if (suspectAfter.compareTo(downAfter) >= 0 || downAfter.compareTo(pruneAfter) >= 0) {
            throw new IllegalArgumentException("suspect-after (" + suspectAfter + ") must be shorter than down-after ("
                    + downAfter + "), and that shorter than prune-after (" + pruneAfter + ")");
        }
        if (tolerance.compareTo(gossipEvery) < 0) {
            throw new IllegalArgumentException("clock-tolerance must not be shorter than gossip-every");
        }
    }

    /** Returns how long a suspect peer has time to refute the suspicion before it counts as down. */
    Duration grace() {
        return downAfter.minus(suspectAfter);
    }
}
