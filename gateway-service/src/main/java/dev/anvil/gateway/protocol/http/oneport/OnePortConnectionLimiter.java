package dev.anvil.gateway.protocol.http.oneport;

import dev.anvil.runtime.port.AcceptBackpressureHandler;
import dev.anvil.runtime.port.UnverifiedConnectionLimiter;
import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the connections of the shared port. If there are too many, a new one replaces the one that has been idle for
 * the longest time. HTTP/1.1 connections count as busy, because Tomcat closes idle ones in the same way.
 *
 * <p>Also limits the S3 requests over HTTP/2, because each of them needs a connection to Tomcat.
 */
final class OnePortConnectionLimiter {
    /** The value of {@code idleSinceNanos} for busy connections. Idle connections never have it. */
    private static final long BUSY = 0;

    /** While all connections are busy, there can be this many times the limit. Further ones are refused. */
    private static final int BUSY_FACTOR = 2;

    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final int limit;
    private final int http2RequestLimit;
    private final AtomicInteger http2Requests = new AtomicInteger();

    OnePortConnectionLimiter(int limit, int http2RequestLimit) {
        this.limit = limit;
        this.http2RequestLimit = http2RequestLimit;
    }

    final class Connection {
        private final Channel channel;
        private volatile long idleSinceNanos = System.nanoTime() | 1;
        /** Used by the event loop of the connection. */
        private int ownHttp2Requests;

        private Connection(Channel channel) {
            this.channel = channel;
        }

        /**
         * Returns whether this connection can start another S3 request. It can have as many as remain for all others.
         * Busy connections therefore get equal shares over time, and leave one for a new connection.
         */
        boolean hasFreeHttp2Request() {
            return ownHttp2Requests < http2RequestLimit - http2Requests.get();
        }

        /** @param ended completes on the event loop of the connection */
        void addHttp2Request(Future<?> ended) {
            ownHttp2Requests++;
            http2Requests.incrementAndGet();
            ended.addListener(_ -> {
                ownHttp2Requests--;
                http2Requests.decrementAndGet();
            });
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
        AcceptBackpressureHandler.addToServerOf(channel);
        Connection added = new Connection(channel);
        if (connections.size() >= limit && !displaceIdle() && connections.size() >= BUSY_FACTOR * limit) {
            UnverifiedConnectionLimiter.closeAtOnce(channel);
            return added;
        }
        connections.add(added);
        channel.closeFuture().addListener(_ -> connections.remove(added));
        return added;
    }

    /** Returns whether there was an idle connection. */
    private boolean displaceIdle() {
        long now = System.nanoTime();
        Optional<Connection> oldest = connections.stream()
                .filter(connection -> connection.idleSinceNanos != BUSY)
                .max(Comparator.comparingLong(connection -> now - connection.idleSinceNanos));
        oldest.ifPresent(connection -> {
            // At once, so that the next connection displaces another one.
            connections.remove(connection);
            UnverifiedConnectionLimiter.closeAtOnce(connection.channel);
        });
        return oldest.isPresent();
    }
}
