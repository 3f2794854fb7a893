package dev.anvil.membership.peer;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.host.DialException;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.host.PersistentConnection;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.membership.gossip.PeerName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections that are kept open: to the configured peers indefinitely, and to the neighbours, which in a small
 * cluster are all other peers. Used by one thread, except for {@link #tryOnce}.
 */
final class ClusterConnections {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterConnections.class);

    /** A machine may have many addresses, of which the first is usually reachable. */
    private static final int ADDRESSES_PER_PEER = 2;

    private static final int MAX_DISCOVERY_DIALS = 8;
    private static final int MAX_WAITING_DISCOVERY_DIALS = 32;

    private final Host host;

    /**
     * Anyone in the local network can announce addresses, which must not delay the dials to known peers. A discarded
     * address is discovered again later.
     */
    private final Executor discoveryDials = new ThreadPoolExecutor(
            MAX_DISCOVERY_DIALS,
            MAX_DISCOVERY_DIALS,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING_DISCOVERY_DIALS),
            Thread.ofVirtual().name("membership-dial").factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    private final Map<Multiaddr, PersistentConnection> peers = new HashMap<>();

    ClusterConnections(Host host) {
        this.host = host;
    }

    void keepConnected(List<Multiaddr> addresses) {
        addresses.forEach(host::keepConnected);
    }

    /** Dials a discovered address that may belong to a peer. */
    void tryOnce(Multiaddr address) {
        if (address.expectedPeer().flatMap(host::connectionTo).isPresent()) {
            return;
        }
        discoveryDials.execute(() -> {
            try {
                host.dial(address);
            } catch (DialException e) {
                LOG.debug("Discovered peer does not answer: {}", address, e);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        });
    }

    void updatePeers(Map<PeerName, List<String>> peerAddresses) {
        Set<Multiaddr> current = new HashSet<>();
        peerAddresses.forEach((peer, addresses) -> addresses.stream()
                .flatMap(address -> parse(address, peer).stream())
                .distinct()
                .limit(ADDRESSES_PER_PEER)
                .forEach(current::add));
        peers.entrySet().removeIf(peer -> {
            boolean outdated = !current.contains(peer.getKey());
            if (outdated) {
                peer.getValue().close();
            }
            return outdated;
        });
        current.forEach(address -> peers.computeIfAbsent(address, host::keepConnected));
    }

    /** Closes the connections that this peer has dialed to other peers than its neighbours. */
    void releaseOthers(Set<PeerName> known, Set<PeerName> neighbours) {
        for (PeerId peer : host.peers()) {
            PeerName name = new PeerName(peer.toString());
            if (known.contains(name) && !neighbours.contains(name)) {
                host.release(peer);
            }
        }
    }

    static List<Multiaddr> parse(String address, PeerName peer) {
        try {
            return List.of(Multiaddr.parse(address).withPeer(PeerId.parse(peer.value())));
        } catch (IllegalArgumentException e) {
            LOG.debug("Cannot dial the announced address of {}: {}", peer, e.getMessage());
            return List.of();
        }
    }
}
