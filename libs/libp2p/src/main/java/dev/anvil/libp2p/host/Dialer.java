package dev.anvil.libp2p.host;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.transport.Connection;
import dev.anvil.libp2p.transport.QuicLimits;
import dev.anvil.libp2p.transport.QuicTransport;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Connects to a peer: resolves the name, then tries each address until the expected peer responds. */
final class Dialer {
    private static final int MAX_CONCURRENT = 64;

    private final PeerId self;
    private final QuicTransport transport;
    private final QuicLimits limits;
    private final ConnectionTable connections;
    private final HostNameResolver resolver;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT, true);

    Dialer(
            PeerId self,
            QuicTransport transport,
            QuicLimits limits,
            ConnectionTable connections,
            HostNameResolver resolver) {
        this.self = self;
        this.transport = transport;
        this.limits = limits;
        this.connections = connections;
        this.resolver = resolver;
    }

    /** Returns a connection to the peer of this address: the existing one, if there is one. */
    Connection dial(Multiaddr target) throws DialException, InterruptedException {
        if (target.expectedPeer().filter(self::equals).isPresent()) {
            throw new DialException(target + " is this host itself", null);
        }
        permits.acquire();
        try {
            // The table also contains connections that are being closed, which cannot be used.
            Optional<Connection> existing =
                    target.expectedPeer().flatMap(connections::inUse).filter(Connection::isOpen);
            if (existing.isPresent()) {
                return existing.get();
            }
            if (connections.size() >= limits.maxConnections()) {
                throw new DialException(
                        "Limit of " + limits.maxConnections() + " connections reached; " + target + " is not dialed",
                        null);
            }
            return dialAny(target, resolve(target));
        } finally {
            permits.release();
        }
    }

    private List<InetSocketAddress> resolve(Multiaddr target) throws DialException {
        try {
            return resolver.resolve(target);
        } catch (UnknownHostException e) {
            throw new DialException("No address for the name in " + target, e);
        }
    }

    private Connection dialAny(Multiaddr target, List<InetSocketAddress> sockets)
            throws DialException, InterruptedException {
        @Nullable DialException failure = null;
        for (InetSocketAddress socket : sockets) {
            try {
                return dialOne(target, socket);
            } catch (DialException e) {
                if (failure != null) {
                    e.addSuppressed(failure);
                }
                failure = e;
            }
        }
        throw failure != null ? failure : new DialException("No address for " + target, null);
    }

    private Connection dialOne(Multiaddr target, InetSocketAddress socket) throws DialException, InterruptedException {
        CompletableFuture<Connection> dialed = transport.dial(socket, target.peer());
        try {
            Connection connection = dialed.get(limits.dialTimeout().toMillis(), TimeUnit.MILLISECONDS);
            if (connection.peer().equals(self)) {
                connection.close("dialed itself");
                throw new DialException(target + " is this host itself", null);
            }
            // This is not necessarily the connection just established: if the peer dialed at the same time, one of the
            // two is closed.
            return connections
                    .inUse(connection.peer())
                    .orElseThrow(() -> new DialException("The new connection to " + target + " was closed", null));
        } catch (ExecutionException e) {
            throw new DialException("No connection to " + target + " at " + socket, e.getCause());
        } catch (TimeoutException e) {
            dialed.thenAccept(late -> late.close("dialed too late"));
            throw new DialException("No response from " + target + " at " + socket + " in time", e);
        }
    }
}
