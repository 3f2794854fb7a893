package dev.anvil.console.limit;

import dev.anvil.console.limit.ClientConnectionActivity.State;
import dev.anvil.runtime.socket.BoundedConnectionSet;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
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
    private static final int CONNECTIONS_PER_CANDIDATE = 64;

    private static final Set<State> WITHOUT_REQUEST = Set.of(State.NEW, State.READING_HEAD);

    private final Map<SocketChannel, ClientConnectionActivity> connections = new ConcurrentHashMap<>();

    /** Connections that hold the buffers of a request while they wait for a client that has shown no right. */
    private BoundedConnectionSet<ClientConnectionActivity> unfinished = new BoundedConnectionSet<>(0);

    /** The longest idle and the oldest new connections, so that a flood needs few searches. Used by the acceptor. */
    private final Deque<ClientConnectionActivity> nextToClose = new ArrayDeque<>();

    private long searchedNanos;

    void makeRoom() {
        nextToClose.removeIf(connection -> !connection.isOpen() || connection.ageNanos(searchedNanos) < 0);
        if (nextToClose.isEmpty()) {
            searchedNanos = System.nanoTime();
            if (!findOldest(Set.of(State.IDLE)) && !closeOldestStalled()) {
                findOldest(WITHOUT_REQUEST);
            }
        }
        if (!nextToClose.isEmpty()) {
            nextToClose.remove().shutdownInput();
        }
    }

    private boolean findOldest(Set<State> states) {
        connections.values().stream()
                .filter(connection -> states.contains(connection.state()) && connection.isOpen())
                .map(connection -> Map.entry(connection, -connection.ageNanos(searchedNanos)))
                .sorted(Map.Entry.comparingByValue())
                .limit(1 + connections.size() / CONNECTIONS_PER_CANDIDATE)
                .forEach(entry -> nextToClose.add(entry.getKey()));
        return !nextToClose.isEmpty();
    }

    /** Returns whether there was a connection whose response is not read, or whose body does not arrive. */
    boolean closeOldestStalled() {
        @Nullable ClientConnectionActivity stalled = oldest(ClientConnectionActivity::isStalled);
        if (stalled != null) {
            stalled.shutdown();
        }
        return stalled != null;
    }

    ClientConnectionActivity get(SocketChannel socket) {
        return connections.computeIfAbsent(socket, _ -> new ClientConnectionActivity(socket, unfinished));
    }

    /** Must be called before the first connection. */
    void limitUnfinished(int limit) {
        unfinished = new BoundedConnectionSet<>(limit);
    }

    /** Ends connections without a complete request head after this time. Called every second. */
    void closeExpired(long timeoutNanos) {
        long now = System.nanoTime();
        connections.forEach((socket, connection) -> {
            if (!socket.isOpen()) {
                connections.remove(socket);
                connection.markFinished();
            } else if (WITHOUT_REQUEST.contains(connection.state())
                    && connection.isOpen()
                    && connection.ageNanos(now) > timeoutNanos) {
                connection.shutdownInput();
            }
        });
    }

    private @Nullable ClientConnectionActivity oldest(Predicate<ClientConnectionActivity> selected) {
        long now = System.nanoTime();
        return connections.values().stream()
                .filter(selected)
                .max(Comparator.comparingLong(connection -> connection.ageNanos(now)))
                .orElse(null);
    }
}
