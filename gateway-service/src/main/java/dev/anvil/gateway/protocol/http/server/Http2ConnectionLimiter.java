package dev.anvil.gateway.protocol.http.server;

import dev.anvil.runtime.port.UnverifiedConnectionLimiter;
import dev.anvil.runtime.socket.BoundedConnectionSet;
import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the connections with HTTP/2 on all ports. If there are too many, a new one replaces the one that has been idle
 * for the longest time. If all are busy, it replaces the oldest one of an address that has more.
 *
 * <p>Also limits the S3 requests that wait for a processor, because a few connections can start more requests than
 * thousands with HTTP/1.1. A request that runs is limited by the admission like any other.
 */
final class Http2ConnectionLimiter {
    /** The value of {@code idleSinceNanos} for busy connections. Idle connections never have it. */
    private static final long BUSY = 0;

    /** While all connections are busy, there can be this many times the limit. Further ones are refused. */
    private static final int BUSY_FACTOR = 2;

    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final BoundedConnectionSet<Connection> byAddress = new BoundedConnectionSet<>(Integer.MAX_VALUE);
    private final int limit;
    private final long maxWaitingBytes;
    private final AtomicLong waitingBytes = new AtomicLong();

    Http2ConnectionLimiter(int limit, long maxWaitingBytes) {
        this.limit = limit;
        this.maxWaitingBytes = maxWaitingBytes;
    }

    final class Connection {
        private final Channel channel;
        private volatile long idleSinceNanos = System.nanoTime() | 1;
        private final AtomicLong ownWaitingBytes = new AtomicLong();

        private Connection(Channel channel) {
            this.channel = channel;
        }

        /**
         * Returns whether this connection can start another S3 request. It can have as many as remain for all others.
         * Busy connections therefore get equal shares over time, and leave one for a new connection.
         */
        boolean mayStartRequest() {
            return ownWaitingBytes.get() < maxWaitingBytes - waitingBytes.get();
        }

        /** @param bytes the memory of a request that begins to wait for a processor; negative when its turn has come */
        void countWaiting(long bytes) {
            ownWaitingBytes.addAndGet(bytes);
            waitingBytes.addAndGet(bytes);
        }

        /** Closes the connection after it has been idle for this long, or for up to a fifth longer. */
        void closeWhenIdleFor(Duration timeout) {
            long interval = timeout.toNanos() / 5;
            Future<?> timer = channel.eventLoop()
                    .scheduleWithFixedDelay(
                            () -> {
                                if (idleSinceNanos != BUSY && System.nanoTime() - idleSinceNanos > timeout.toNanos()) {
                                    var _ = channel.close();
                                }
                            },
                            interval,
                            interval,
                            TimeUnit.NANOSECONDS);
            channel.closeFuture().addListener(_ -> timer.cancel(false));
        }

        /** Closes the connection when the event loop has finished the frames that it is reading. */
        void closeSoon() {
            close(this);
        }

        void markBusy() {
            idleSinceNanos = BUSY;
        }

        void markIdle() {
            idleSinceNanos = System.nanoTime() | 1;
        }
    }

    int size() {
        return connections.size();
    }

    synchronized Connection add(Channel channel) {
        Connection added = new Connection(channel);
        if (connections.size() >= limit && !displaceIdle() && connections.size() >= BUSY_FACTOR * limit) {
            if (!byAddress.hasBusierAddressThan(channel.remoteAddress())) {
                UnverifiedConnectionLimiter.closeAtOnce(channel);
                return added;
            }
            byAddress.removeFromBusiestAddress().ifPresent(this::close);
        }
        connections.add(added);
        var _ = byAddress.add(added, channel.remoteAddress());
        channel.closeFuture().addListener(_ -> remove(added));
        return added;
    }

    private void remove(Connection connection) {
        connections.remove(connection);
        byAddress.remove(connection);
    }

    /** Removes the connection at once, so that the next one displaces another. */
    private void close(Connection connection) {
        remove(connection);
        UnverifiedConnectionLimiter.closeAtOnce(connection.channel);
    }

    /** Returns whether there was an idle connection. */
    private boolean displaceIdle() {
        long now = System.nanoTime();
        Optional<Connection> oldest = connections.stream()
                .filter(connection -> connection.idleSinceNanos != BUSY)
                .max(Comparator.comparingLong(connection -> now - connection.idleSinceNanos));
        oldest.ifPresent(this::close);
        return oldest.isPresent();
    }
}
