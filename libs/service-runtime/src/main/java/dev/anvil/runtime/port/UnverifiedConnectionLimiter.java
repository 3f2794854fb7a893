package dev.anvil.runtime.port;

import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.socket.BoundedConnectionSet;
import io.netty.channel.Channel;

/**
 * Limits the connections that have not proven yet that they belong to the cluster. Services prove it at once, so only
 * other clients keep such connections open.
 */
public final class UnverifiedConnectionLimiter {
    /** The objects of Netty and gRPC for a connection with full tables of compressed headers. */
    private static final int CONNECTION_BYTES = 16 << 10;

    private final BoundedConnectionSet<Channel> connections;

    public UnverifiedConnectionLimiter(int limit) {
        this.connections = new BoundedConnectionSet<>(limit);
    }

    UnverifiedConnectionLimiter(MemoryAccount memory) {
        this(memory.maxItems(CONNECTION_BYTES));
        memory.countOutside(() -> (long) size() * CONNECTION_BYTES);
    }

    /** {@link Channel#close} would pass the handlers of gRPC and TLS, which wait for the client for seconds. */
    public static void closeAtOnce(Channel connection) {
        connection.eventLoop().execute(() -> connection.unsafe().close(connection.voidPromise()));
    }

    int size() {
        return connections.size();
    }

    public void add(Channel connection) {
        AcceptBackpressureHandler.addToServerOf(connection);
        connections.add(connection, connection.remoteAddress()).ifPresent(UnverifiedConnectionLimiter::closeAtOnce);
        connection.closeFuture().addListener(_ -> remove(connection));
    }

    /** Called when the connection has proven that it belongs to the cluster, or is closed. */
    public void remove(Channel connection) {
        connections.remove(connection);
    }
}
