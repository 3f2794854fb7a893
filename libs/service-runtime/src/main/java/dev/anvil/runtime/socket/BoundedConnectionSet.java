package dev.anvil.runtime.socket;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * A limited set of connections. A new one displaces the oldest one of the address that has the most, so that a client
 * with many new connections displaces only its own.
 */
public final class BoundedConnectionSet<C> {
    /** Each client has all addresses of an IPv6 network with this prefix. */
    private static final int NETWORK_BYTES = 8;

    /** Addresses and their connections, both oldest first. */
    private final Map<String, SequencedSet<C>> connections = new LinkedHashMap<>();

    private final Map<C, String> addresses = new HashMap<>();
    private final int limit;

    public BoundedConnectionSet(int limit) {
        this.limit = limit;
    }

    public synchronized int size() {
        return addresses.size();
    }

    /** Returns the displaced connection, which the caller has to close. */
    public synchronized Optional<C> add(C connection, @Nullable SocketAddress client) {
        Optional<C> displaced = addresses.size() < limit ? Optional.empty() : removeFromBusiestAddress();
        String address = networkOf(client);
        addresses.put(connection, address);
        connections.computeIfAbsent(address, _ -> new LinkedHashSet<>()).add(connection);
        return displaced;
    }

    /** Returns a text that is equal for all addresses that one client can have. */
    public static String networkOf(@Nullable SocketAddress client) {
        return client instanceof InetSocketAddress internet
                ? HexFormat.of().formatHex(Arrays.copyOf(internet.getAddress().getAddress(), NETWORK_BYTES))
                : "";
    }

    /** Removes the oldest connection of the address that has the most, which the caller has to close. */
    public synchronized Optional<C> removeFromBusiestAddress() {
        Optional<C> oldest = connections.values().stream()
                .max(Comparator.comparingInt(SequencedSet::size))
                .map(SequencedSet::getFirst);
        oldest.ifPresent(this::remove);
        return oldest;
    }

    /** Returns whether another address has more connections than this one would have with a further connection. */
    public synchronized boolean hasBusierAddressThan(@Nullable SocketAddress client) {
        SequencedSet<C> own = connections.get(networkOf(client));
        int withFurther = own == null ? 1 : own.size() + 1;
        return connections.values().stream().anyMatch(others -> others.size() > withFurther);
    }

    public synchronized void remove(C connection) {
        String address = addresses.remove(connection);
        if (address != null) {
            connections.computeIfPresent(address, (_, others) -> {
                others.remove(connection);
                return others.isEmpty() ? null : others;
            });
        }
    }
}
