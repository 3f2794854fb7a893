package dev.anvil.runtime.port;

import dev.anvil.runtime.memory.MemoryAccount;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Limits the connections that have not proven yet that they belong to the cluster. Services prove it at once, so only
 * other clients keep such connections open. A new one displaces the oldest one of the address that has the most, so
 * that a client with many new connections displaces only its own.
 */
public final class UnverifiedConnections {
    /** The objects of Netty and gRPC for a connection with full tables of compressed headers. */
    private static final int CONNECTION_BYTES = 16 << 10;

    /** Each client has all addresses of an IPv6 network with this prefix. */
    private static final int NETWORK_BYTES = 8;

    /** Addresses and their connections, both oldest first. */
    private final Map<String, SequencedSet<Channel>> connections = new LinkedHashMap<>();

    private final Map<Channel, String> addresses = new HashMap<>();
    private final int limit;

    public UnverifiedConnections(int limit) {
        this.limit = limit;
    }

    UnverifiedConnections(MemoryAccount memory) {
        this(memory.maxItems(CONNECTION_BYTES));
        memory.countOutside(() -> (long) size() * CONNECTION_BYTES);
    }

    /** {@link Channel#close} would pass the handlers of gRPC and TLS, which wait for the client for seconds. */
    public static void closeAtOnce(Channel connection) {
        connection.eventLoop().execute(() -> connection.unsafe().close(connection.voidPromise()));
    }

    synchronized int size() {
        return addresses.size();
    }

    public void add(Channel connection) {
        addAndDisplace(connection).ifPresent(UnverifiedConnections::closeAtOnce);
        connection.closeFuture().addListener(_ -> remove(connection));
    }

    private synchronized Optional<Channel> addAndDisplace(Channel connection) {
        Optional<Channel> displaced = addresses.size() < limit
                ? Optional.empty()
                : connections.values().stream()
                        .max(Comparator.comparingInt(SequencedSet::size))
                        .map(SequencedSet::getFirst);
        displaced.ifPresent(this::remove);
        String address = addressOf(connection);
        addresses.put(connection, address);
        connections.computeIfAbsent(address, _ -> new LinkedHashSet<>()).add(connection);
        return displaced;
    }

    private static String addressOf(Channel connection) {
        if (connection.remoteAddress() instanceof InetSocketAddress client) {
            return HexFormat.of().formatHex(Arrays.copyOf(client.getAddress().getAddress(), NETWORK_BYTES));
        }
        return "";
    }

    /** Called when the connection has proven that it belongs to the cluster, or is closed. */
    public synchronized void remove(Channel connection) {
        String address = addresses.remove(connection);
        if (address != null) {
            connections.computeIfPresent(address, (_, others) -> {
                others.remove(connection);
                return others.isEmpty() ? null : others;
            });
        }
    }
}
