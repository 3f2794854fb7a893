package dev.anvil.gateway.protocol.http.server;

import dev.anvil.gateway.security.admission.ClientMemory;
import dev.anvil.runtime.port.AcceptBackpressureHandler;
import dev.anvil.runtime.port.UnverifiedConnectionLimiter;
import dev.anvil.runtime.socket.BoundedConnectionSet;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Limits the connections of both ports together, and charges them to the {@link ClientMemory}. Connections of other
 * nodes stop counting when they are recognized. Connections with HTTP/2 have a limit of their own, and count here only
 * as unfinished connections, while they leave frames unread.
 *
 * <p>A connection that serves a request is never closed here, because the admission decides about requests. All others
 * have a deadline, and make room for others:
 *
 * <ul>
 *   <li>At the limit, a new connection replaces the one that has been idle for longest, or else the oldest one that has
 *       not sent a request. If there is none, the port stops accepting, and further clients wait in its backlog.
 *   <li>A client needs no access key to open unfinished connections, so these get only half of the memory, and a
 *       quarter if they stall. The address with the most of them loses its oldest.
 * </ul>
 */
final class ClientConnections {
    static final Duration IDLE_TIMEOUT = Duration.ofSeconds(75);

    /** Connections that are accepted above the limit while the replaced ones are being closed. */
    static final int SPARE = 32;

    /** A new connection has this long for its first request before another one may replace it. */
    private static final Duration FIRST_REQUEST = Duration.ofMillis(500);

    private static final Duration STALLED_AFTER = Duration.ofSeconds(2);

    /** One search finds the candidates for this fraction of the connections, so that a flood needs few searches. */
    private static final int CONNECTIONS_PER_CANDIDATE = 64;

    enum State {
        /** No byte of a request has arrived yet. */
        NEW,
        /** The connection waits for its next request. If it is closed, the client only has to connect again. */
        IDLE,
        /** The client owes the rest of a handshake, a head or a discarded body, or has not read a response. */
        UNFINISHED,
        SERVING
    }

    /** Only the event loop of the connection changes its state. */
    final class Connection {
        private final Channel channel;
        private volatile State state = State.NEW;
        private volatile long sinceNanos = clock.getAsLong();
        private volatile long heldBytes;
        private volatile boolean displaced;
        private boolean left;

        /** Guarded by the lock of {@link #unfinished}. */
        private long countedBytes;

        private Connection(Channel channel) {
            this.channel = channel;
        }

        /** @param bytes the buffers that the connection holds */
        void set(State next, long bytes) {
            if (bytes < 0) {
                throw new IllegalArgumentException("a connection holds " + bytes + " bytes");
            }
            if (left || (next == state && bytes == heldBytes)) {
                return;
            }
            if (bytes != heldBytes) {
                memory.charge(bytes - heldBytes);
                heldBytes = bytes;
            }
            boolean counted = next == State.UNFINISHED || state == State.UNFINISHED;
            if (next != state) {
                sinceNanos = clock.getAsLong();
                state = next;
            }
            if (counted) {
                countUnfinished(this, next == State.UNFINISHED ? settings.connectionBytes() + bytes : 0);
            }
        }

        void leave() {
            if (!left) {
                set(State.SERVING, 0);
                left = true;
                if (!withHttp2.remove(this)) {
                    memory.release(settings.connectionBytes());
                    remove(this);
                }
            }
        }

        void switchToHttp2() {
            if (!left) {
                leave();
                left = false;
                withHttp2.add(this);
            }
        }

        /** Closes the connection, unless a request arrives before its event loop gets to it. */
        private void displace() {
            displaced = true;
            channel.eventLoop().execute(() -> {
                displaced = state != State.SERVING;
                if (displaced) {
                    closeNow(channel);
                }
            });
        }

        private Candidate at(long now) {
            return new Candidate(this, state, now - sinceNanos, settings.connectionBytes() + heldBytes);
        }
    }

    /** The values of a connection at one moment, which do not change while they are sorted. */
    private record Candidate(Connection connection, State state, long ageNanos, long bytes) {}

    private final ClientConnectionSettings settings;
    private final ClientMemory memory;
    private final LongSupplier clock;
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final Set<Connection> withHttp2 = ConcurrentHashMap.newKeySet();
    private final BoundedConnectionSet<Connection> unfinished = new BoundedConnectionSet<>(Integer.MAX_VALUE);
    private final Deque<Candidate> nextToClose = new ArrayDeque<>();
    private long unfinishedBytes;
    private long searchedNanos;
    private volatile boolean stopping;
    private final CountDownLatch allClosed = new CountDownLatch(1);

    ClientConnections(ClientConnectionSettings settings, ClientMemory memory, LongSupplier clock) {
        this.settings = settings;
        this.memory = memory;
        this.clock = clock;
    }

    /** Closes a connection on its event loop, past the handlers of TLS and gRPC, which would wait for the client. */
    static void closeNow(Channel channel) {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        var _ = first == null ? channel.close() : first.close();
    }

    Connection add(Channel channel) {
        AcceptBackpressureHandler.addToServerOf(channel);
        if (connections.size() >= settings.maxConnections() && !displaceOne() && isOverSpare()) {
            AcceptBackpressureHandler.pauseServerOf(channel, this::staysFull);
        }
        if (isMemoryShort()) {
            var _ = displaceOne();
        }
        Connection connection = new Connection(channel);
        memory.charge(settings.connectionBytes());
        connections.add(connection);
        channel.closeFuture().addListener(_ -> connection.leave());
        return connection;
    }

    private void remove(Connection connection) {
        connections.remove(connection);
        if (stopping && connections.isEmpty()) {
            allClosed.countDown();
        }
    }

    /**
     * Returns whether less than half of the headroom is free. That half is kept for reading requests, so that
     * unauthenticated connections cannot cause their refusal.
     */
    boolean isMemoryShort() {
        return memory.freeBytes() < memory.headroomBytes() / 2;
    }

    private boolean isOverSpare() {
        return connections.size() >= settings.maxConnections() + SPARE;
    }

    private boolean staysFull() {
        int excess = connections.size() - settings.maxConnections();
        while (excess > 0 && displaceOne()) {
            excess--;
        }
        return excess >= SPARE;
    }

    private synchronized boolean displaceOne() {
        nextToClose.removeIf(candidate -> candidate.connection().displaced
                || candidate.connection().sinceNanos - searchedNanos > 0
                || !connections.contains(candidate.connection()));
        if (nextToClose.isEmpty()) {
            searchedNanos = clock.getAsLong();
            candidates(connections, searchedNanos)
                    .filter(candidate ->
                            candidate.state() == State.IDLE || candidate.ageNanos() > FIRST_REQUEST.toNanos())
                    .sorted(Comparator.comparing((Candidate candidate) -> candidate.state() != State.IDLE)
                            .thenComparingLong(candidate -> -candidate.ageNanos()))
                    .limit(1 + connections.size() / CONNECTIONS_PER_CANDIDATE)
                    .forEach(nextToClose::add);
        }
        Candidate oldest = nextToClose.poll();
        if (oldest != null) {
            oldest.connection().displace();
        }
        return oldest != null;
    }

    private static Stream<Candidate> candidates(Set<Connection> all, long now) {
        return all.stream()
                .filter(connection -> !connection.displaced && connection.state != State.SERVING)
                .map(connection -> connection.at(now));
    }

    private void countUnfinished(Connection connection, long bytes) {
        synchronized (unfinished) {
            if (bytes == 0) {
                unfinished.remove(connection);
            } else if (connection.countedBytes == 0) {
                var _ = unfinished.add(connection, connection.channel.remoteAddress());
            }
            long before = unfinishedBytes;
            unfinishedBytes += bytes - connection.countedBytes;
            connection.countedBytes = bytes;
            long limit = isMemoryShort() ? Math.max(before, memory.headroomBytes() / 4) : memory.totalBytes() / 2;
            while (unfinishedBytes > limit) {
                Connection oldest = unfinished.removeFromBusiestAddress().orElseThrow();
                unfinishedBytes -= oldest.countedBytes;
                oldest.countedBytes = 0;
                oldest.displace();
            }
        }
    }

    /** Closes the connections whose time is up, and stalled ones if the memory is short. Called every second. */
    void closeExpired() {
        List<Candidate> stalled = new ArrayList<>();
        long stalledBytes = 0;
        long now = clock.getAsLong();
        for (Candidate candidate : Stream.concat(candidates(connections, now), candidates(withHttp2, now))
                .toList()) {
            Duration timeout = candidate.state() == State.IDLE ? IDLE_TIMEOUT : settings.timeout();
            if (candidate.ageNanos() > (stopping ? STALLED_AFTER : timeout).toNanos()) {
                candidate.connection().displace();
            } else if (candidate.ageNanos() > STALLED_AFTER.toNanos()) {
                stalled.add(candidate);
                stalledBytes += candidate.state() == State.UNFINISHED ? candidate.bytes() : 0;
            }
        }
        long missing =
                Math.max(stalledBytes - memory.totalBytes() / 4, memory.headroomBytes() / 2 - memory.freeBytes());
        if (missing > 0) {
            stalled.sort(Comparator.comparingLong(Candidate::bytes).thenComparingLong(Candidate::ageNanos));
        }
        while (missing > 0 && !stalled.isEmpty()) {
            Candidate largest = stalled.removeLast();
            largest.connection().displace();
            missing -= largest.bytes();
        }
    }

    boolean isStopping() {
        return stopping;
    }

    /** Closes the connections without a request, and waits for the others. Those that are left then are closed too. */
    void drain(Duration grace) throws InterruptedException {
        stopping = true;
        candidates(connections, clock.getAsLong())
                .filter(candidate -> candidate.state() != State.UNFINISHED)
                .forEach(candidate -> candidate.connection().displace());
        try {
            var _ = connections.isEmpty() || allClosed.await(grace.toNanos(), TimeUnit.NANOSECONDS);
        } finally {
            connections.forEach(connection -> UnverifiedConnectionLimiter.closeAtOnce(connection.channel));
        }
    }
}
