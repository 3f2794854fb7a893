package dev.anvil.membership.peer;

import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.hostkey.PeerId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds missing links. Two peers are linked if each has admitted the other, and they exchange gossip directly. A third
 * peer that forwards their heartbeats hides a missing link until it fails. This class counts checks instead of time,
 * so that a pause of this process does not look like a fault. Used by one thread.
 */
final class PeerLinks {
    static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** A new peer is known a moment before it is dialed and admitted. */
    static final int CHECKS_UNTIL_REPORT = 5;

    /** This takes longer than all attempts of a challenge. */
    static final int CHECKS_UNTIL_RECONNECT = 15;

    private static final Logger LOG = LoggerFactory.getLogger(PeerLinks.class);

    private final Host host;
    private final Map<PeerId, Integer> failedChecks = new HashMap<>();

    PeerLinks(Host host) {
        this.host = host;
    }

    /**
     * Closes the connections that do not become links, so that both sides begin again, whatever the cause was.
     *
     * @return the number of expected peers that lack a link
     */
    int check(Set<PeerId> expected, Set<PeerId> linked) {
        Set<PeerId> unlinked = new HashSet<>(host.peers());
        unlinked.addAll(expected);
        unlinked.removeAll(linked);
        failedChecks.keySet().retainAll(unlinked);
        int missing = 0;
        for (PeerId peer : unlinked) {
            int checks = failedChecks.merge(peer, 1, Integer::sum);
            if (checks % CHECKS_UNTIL_RECONNECT == 0) {
                host.disconnect(peer, "no gossip on this connection");
            }
            if (expected.contains(peer) && checks >= CHECKS_UNTIL_REPORT) {
                missing++;
                if (checks == CHECKS_UNTIL_REPORT) {
                    LOG.warn("No direct link to a peer that is up: {}", peer);
                }
            }
        }
        return missing;
    }
}
