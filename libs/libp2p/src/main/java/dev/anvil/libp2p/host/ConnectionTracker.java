package dev.anvil.libp2p.host;

import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.transport.Connection;
import dev.anvil.libp2p.transport.ConnectionListener;
import dev.anvil.libp2p.transport.QuicLimits;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the connections of each peer: registers new ones, closes duplicates, and reports the first and the last one to
 * listeners.
 */
final class ConnectionTracker implements ConnectionListener {
    private static final Logger log = LoggerFactory.getLogger(ConnectionTracker.class);

    /** Gives the peer time to notice the connection that stays before the duplicate is closed. */
    private static final Duration OVERLAP = Duration.ofSeconds(1);

    private final ConnectionTable connections;
    private final RefusedPeers refusals;
    private final PeerEventDispatcher events;
    private final QuicLimits limits;
    private final EventThread timers;

    ConnectionTracker(
            ConnectionTable connections,
            RefusedPeers refusals,
            PeerEventDispatcher events,
            EventThread timers,
            QuicLimits limits) {
        this.timers = timers;
        this.connections = connections;
        this.refusals = refusals;
        this.events = events;
        this.limits = limits;
    }

    @Override
    public synchronized void established(Connection connection) {
        if (refusals.isRefused(connection.peer())) {
            connection.close("temporarily blocked");
            return;
        }
        if (connections.size() >= limits.maxConnections()) {
            log.debug("Connection limit reached: {}; rejected {}", limits.maxConnections(), connection);
            connection.close("connection limit reached");
            return;
        }
        if (connections.of(connection.peer()).stream().anyMatch(Connection::isTrusted)) {
            connection.trust();
        }
        switch (connections.add(connection)) {
            case FIRST -> events.notifyListeners(listener -> listener.connected(connection.peer()));
            case REPLACEMENT, DUPLICATE -> closeDuplicatesLater(connection);
        }
        log.debug("Connected: {}", connection);
    }

    /** When this returns, each connection of the peer is either in the table or will be rejected. */
    synchronized void refuse(PeerId peer, Duration time) {
        refusals.refuse(peer, time);
    }

    synchronized void trust(PeerId peer) {
        connections.of(peer).forEach(Connection::trust);
    }

    private void closeDuplicatesLater(Connection connection) {
        timers.runAfter(
                OVERLAP,
                () -> connections
                        .duplicates(connection.peer())
                        .forEach(duplicate -> duplicate.close("duplicate connection")));
    }

    @Override
    public synchronized void lost(Connection connection, String reason) {
        log.debug("Lost: {} ({})", connection, reason);
        switch (connections.remove(connection)) {
            case LAST -> events.notifyListeners(listener -> listener.disconnected(connection.peer(), reason));
            case OTHERS_REMAIN, UNKNOWN -> log.trace("No listener is notified");
        }
    }
}
