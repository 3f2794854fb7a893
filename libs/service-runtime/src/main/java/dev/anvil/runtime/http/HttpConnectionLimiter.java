package dev.anvil.runtime.http;

import dev.anvil.runtime.http.ClientConnectionActivity.State;
import java.nio.channels.SocketChannel;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Limits the connections of one port. If there are too many, a new one replaces the one that has been idle for the
 * longest time, or else the oldest one whose response is not read or whose body does not arrive, or else the one with
 * the oldest incomplete request head.
 * Clients that send a byte now and then, or that do not read, therefore cannot block the port.
 */
final class HttpConnectionLimiter {
    /** At most a quarter of the connections may have an incomplete head, because each occupies a buffer in the heap. */
    private static final int INCOMPLETE_HEADS_DIVISOR = 4;

    private static final Set<State> WITHOUT_REQUEST = Set.of(State.NEW, State.READING_HEAD);

    private final Map<SocketChannel, ClientConnectionActivity> connections = new ConcurrentHashMap<>();

    void add(SocketChannel socket, int limit) {
        if (connections.size() >= limit) {
            removeClosed();
            if (connections.size() >= limit) {
                @Nullable ClientConnectionActivity idle = oldest(EnumSet.of(State.IDLE));
                if (idle != null) {
                    idle.shutdownInput();
                } else if (!closeOldestStalled()) {
                    shutdownInput(oldest(WITHOUT_REQUEST));
                }
            }
        }
        connections.put(socket, new ClientConnectionActivity(socket));
    }

    /** Returns whether there was a connection whose response is not read, or whose body does not arrive. */
    boolean closeOldestStalled() {
        @Nullable ClientConnectionActivity stalled = oldest(ClientConnectionActivity::isStalled);
        if (stalled != null) {
            stalled.shutdown(true);
        }
        return stalled != null;
    }

    private static void shutdownInput(@Nullable ClientConnectionActivity connection) {
        if (connection != null) {
            connection.shutdownInput();
        }
    }

    ClientConnectionActivity get(SocketChannel socket) {
        return connections.computeIfAbsent(socket, ClientConnectionActivity::new);
    }

    /** Called when only a part of a request head has arrived. */
    void onIncompleteHead(ClientConnectionActivity connection, int limit) {
        connection.setState(State.READING_HEAD);
        long incompleteHeads = connections.values().stream()
                .filter(other -> other.state() == State.READING_HEAD && other.isOpen())
                .count();
        if (incompleteHeads > maxIncompleteHeads(limit)) {
            shutdownInput(oldest(EnumSet.of(State.READING_HEAD)));
        }
    }

    static int maxIncompleteHeads(int limit) {
        return Math.max(1, limit / INCOMPLETE_HEADS_DIVISOR);
    }

    /** Ends connections without a complete request head after this time. Called every second. */
    void closeExpired(long timeoutNanos) {
        removeClosed();
        long now = System.nanoTime();
        for (ClientConnectionActivity connection : connections.values()) {
            if (WITHOUT_REQUEST.contains(connection.state())
                    && connection.isOpen()
                    && connection.ageNanos(now) > timeoutNanos) {
                connection.shutdownInput();
            }
        }
    }

    private void removeClosed() {
        connections.keySet().removeIf(socket -> !socket.isOpen());
    }

    private @Nullable ClientConnectionActivity oldest(Set<State> states) {
        return oldest(connection -> states.contains(connection.state()) && connection.isOpen());
    }

    private @Nullable ClientConnectionActivity oldest(Predicate<ClientConnectionActivity> selected) {
        long now = System.nanoTime();
        return connections.values().stream()
                .filter(selected)
                .max(Comparator.comparingLong(connection -> connection.ageNanos(now)))
                .orElse(null);
    }
}
