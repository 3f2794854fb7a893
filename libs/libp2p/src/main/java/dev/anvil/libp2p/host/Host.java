package dev.anvil.libp2p.host;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.hostkey.HostKey;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.identify.Identify;
import dev.anvil.libp2p.ping.Ping;
import dev.anvil.libp2p.tls.QuicTls;
import dev.anvil.libp2p.transport.Connection;
import dev.anvil.libp2p.transport.ProtocolRegistry;
import dev.anvil.libp2p.transport.QuicTransport;
import dev.anvil.libp2p.transport.StreamHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A libp2p host. It supports ping and identify; register other protocols before peers are dialed, then call
 * {@link #start} to listen.
 */
public final class Host implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Host.class);

    /** Enough for 1,000 peers with two addresses each. */
    private static final int MAX_PERSISTENT_CONNECTIONS = 2_500;

    /** TLS certificates are renewed after two thirds of this time. */
    private static final Duration CERTIFICATE_VALIDITY = Duration.ofDays(30);

    /** The time to notify the peers when this host closes. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private static final int PINGS_PER_IDLE_TIMEOUT = 3;

    private final HostKey key;
    private final HostSettings settings;
    private final ProtocolRegistry protocols = new ProtocolRegistry();
    private final EventThread timers = new EventThread("libp2p-timers");
    private final EventThread eventThread = new EventThread("libp2p-events");
    private final PeerEventDispatcher events = new PeerEventDispatcher(eventThread);
    private final ConnectionTable connections;
    private final ConnectionTracker tracker;
    private final QuicTransport transport;
    private final Dialer dialer;
    private final Set<PersistentConnection> persistentConnections = ConcurrentHashMap.newKeySet();
    private volatile List<InetSocketAddress> bound = List.of();
    private volatile boolean closed;

    public Host(HostKey key, HostSettings settings) {
        this(key, settings, InstantSource.system(), HostNameResolver.SYSTEM);
    }

    Host(HostKey key, HostSettings settings, InstantSource clock, HostNameResolver resolver) {
        this.key = key;
        this.settings = settings;
        this.connections = new ConnectionTable(new DuplicateConnectionRule(key.peerId()));
        this.tracker = new ConnectionTracker(connections, new RefusedPeers(clock), events, timers, settings.limits());
        QuicTls tls = new QuicTls(key, CERTIFICATE_VALIDITY, clock);
        this.transport = new QuicTransport(tls, settings.limits(), protocols, tracker);
        this.dialer = new Dialer(key.peerId(), transport, settings.limits(), connections, resolver);
        timers.every(settings.limits().idleTimeout().dividedBy(PINGS_PER_IDLE_TIMEOUT), this::keepAlive);
        Ping.register(protocols);
        Identify.register(protocols, key.publicKey(), settings.agent(), this::addresses);
        // Persistent connections dial again at once when a peer is lost.
        events.add((_, _) -> persistentConnections.forEach(PersistentConnection::connectionsChanged));
    }

    /** The QUIC codec sends no keep-alives. */
    private void keepAlive() {
        for (Connection connection : connections.all()) {
            Ping.send(connection, settings.limits().idleTimeout()).exceptionally(failure -> {
                // Ignored: a peer need not support ping, and the idle timeout detects lost peers.
                log.debug("No ping reply {}: {}", connection, failure.toString());
                return Duration.ZERO;
            });
        }
    }

    /** Returns the threads of the timers and of the listeners, for monitoring. */
    public Stream<EventThread> threads() {
        return Stream.of(timers, eventThread);
    }

    /** Starts to listen on all addresses. Fails if one of them is not available. */
    public Host start() throws IOException {
        List<InetSocketAddress> sockets = new ArrayList<>();
        for (Multiaddr address : DialableAddressResolver.toBind(settings.listen())) {
            sockets.add(transport.listen(DialableAddressResolver.socket(address).orElseThrow()));
        }
        bound = List.copyOf(sockets);
        log.info("{} listens on {}", peerId(), addresses());
        return this;
    }

    public PeerId peerId() {
        return key.peerId();
    }

    public HostKey key() {
        return key;
    }

    /**
     * Returns the addresses at which others can dial this host, with its peer id: the announced ones, or else those it
     * listens on.
     */
    public List<Multiaddr> addresses() {
        List<Multiaddr> dialable = settings.announce().isEmpty() ? listenAddresses() : settings.announce();
        return dialable.stream().map(address -> address.withPeer(peerId())).toList();
    }

    /** Returns the addresses that this host listens on, with the actual ports and without wildcards. */
    public List<Multiaddr> listenAddresses() {
        return bound.stream()
                .flatMap(DialableAddressResolver::dialable)
                .distinct()
                .toList();
    }

    /** Registers a handler for streams that peers open with this protocol. */
    public void addStreamHandler(String protocol, int maxStreamsPerConnection, StreamHandler handler) {
        protocols.add(protocol, maxStreamsPerConnection, handler);
    }

    public void addListener(PeerListener listener) {
        events.add(listener);
    }

    /** Connects to an address, or returns the existing connection. Tries each address behind a name at most once. */
    public Connection dial(Multiaddr target) throws DialException, InterruptedException {
        if (closed) {
            throw new DialException("This host is closed", null);
        }
        return dialer.dial(target);
    }

    /** Keeps a connection to the address, redialing if necessary, until the returned object is closed. */
    public PersistentConnection keepConnected(Multiaddr target) {
        if (closed || persistentConnections.size() >= MAX_PERSISTENT_CONNECTIONS) {
            throw new IllegalStateException("Limit of " + MAX_PERSISTENT_CONNECTIONS
                    + " persistent connections reached, or the host is closed");
        }
        PersistentConnection connection = new PersistentConnection(target, this, settings.redial());
        persistentConnections.add(connection);
        return connection.start();
    }

    void forget(PersistentConnection connection) {
        persistentConnections.remove(connection);
    }

    public Set<PeerId> peers() {
        return connections.peers();
    }

    /** Returns the connection in use. */
    public Optional<Connection> connectionTo(PeerId peer) {
        return connections.inUse(peer);
    }

    /** Returns the connection in use and those that are being closed. */
    List<Connection> connectionsTo(PeerId peer) {
        return connections.of(peer);
    }

    /** Returns the number of inbound connections, including those whose handshake is not complete. */
    public int acceptedConnections() {
        return transport.accepted();
    }

    /** {@linkplain Connection#trust Trusts} the connections to a peer, and those that replace them. */
    public void trust(PeerId peer) {
        tracker.trust(peer);
    }

    /** Closes every connection to a peer. */
    public void disconnect(PeerId peer, String reason) {
        connections.of(peer).forEach(connection -> connection.close(reason));
    }

    /** Closes the connections to a peer that this host has dialed, unless it {@linkplain #keepConnected keeps} one. */
    public void release(PeerId peer) {
        if (!keepsConnectionTo(peer)) {
            connections.of(peer).stream()
                    .filter(Connection::dialed)
                    .forEach(connection -> connection.close("no longer needed"));
        }
    }

    /** Returns whether one of the addresses that this host {@linkplain #keepConnected keeps} leads to the peer. */
    public boolean keepsConnectionTo(PeerId peer) {
        return persistentConnections.stream().anyMatch(kept -> kept.leadsTo(peer));
    }

    /** Closes every connection to a peer and rejects new ones for the given time. */
    public void refuse(PeerId peer, Duration time, String reason) {
        tracker.refuse(peer, time);
        disconnect(peer, reason);
    }

    boolean isClosed() {
        return closed;
    }

    /** Closes all connections, which notifies each peer, and then the sockets. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        persistentConnections.forEach(PersistentConnection::close);
        timers.close();
        CompletableFuture<?>[] closing = connections.all().stream()
                .map(connection -> connection.close("host closed"))
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(closing)
                .completeOnTimeout(null, CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        transport.close();
        eventThread.close();
    }
}
