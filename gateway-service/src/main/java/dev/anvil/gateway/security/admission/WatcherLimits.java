package dev.anvil.gateway.security.admission;

import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.TenantId;
import dev.anvil.model.UserId;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongUnaryOperator;

/**
 * Limits the memory and the connections of watchers, which are requests that wait for events. They may wait for days,
 * so every user and every tenant leaves a part of each limit to those that come later.
 */
public final class WatcherLimits {
    /** The stack of a parked virtual thread, and the objects to which it refers. */
    static final int THREAD_BYTES = 12 << 10;

    /** The memory of a poll: a thread, and its call to the metadata service. */
    private static final int POLL_BYTES = 2 * THREAD_BYTES;

    /** A user can have this many times as much as remains free. */
    private static final int USER_FACTOR = 8;

    private static final int TENANT_FACTOR = 16;

    /** A part of the limits. It must be closed once. */
    public interface Reservation extends AutoCloseable {
        @Override
        void close();
    }

    /** Many calls can share a connection, which counts for the user of the first one. */
    private record Connection(Reservation reservation, AtomicInteger calls) {}

    private final ClientMemory shared;
    private final Limit memory;
    private final Limit httpConnections;
    private final Limit grpcConnections;
    private final Map<String, Connection> connections = new HashMap<>();
    private int watchers;

    public WatcherLimits(ClientMemory shared, int maxHttpConnections, int maxGrpcConnections) {
        this.shared = shared;
        this.memory = new Limit(_ -> shared.spareBytes());
        this.httpConnections = new Limit(used -> maxHttpConnections - used);
        this.grpcConnections = new Limit(used -> maxGrpcConnections - used);
    }

    public synchronized Reservation reserveHttp(Caller.User user, ConnectionCost cost) {
        memory.require(user, cost.bytes());
        httpConnections.require(user, cost.connections());
        return watcher(httpConnections.take(user, cost.connections()), memory.take(user, cost.bytes()));
    }

    /** @param peer the address and the port of the client */
    public synchronized Reservation reserveGrpc(Caller.User user, String peer, long callBytes) {
        memory.require(user, THREAD_BYTES + callBytes);
        if (!connections.containsKey(peer)) {
            grpcConnections.require(user, 1);
        }
        Connection connection = connections.computeIfAbsent(
                peer, _ -> new Connection(grpcConnections.take(user, 1), new AtomicInteger()));
        connection.calls().incrementAndGet();
        Reservation call = () -> {
            if (connection.calls().decrementAndGet() == 0) {
                connections.remove(peer);
                connection.reservation().close();
            }
        };
        return watcher(call, charge(user, THREAD_BYTES + callBytes));
    }

    /** Reserves the memory of the poll that the watchers of a bucket share. */
    public synchronized Reservation reservePoll(Caller.User user) {
        memory.require(user, POLL_BYTES);
        return charge(user, POLL_BYTES);
    }

    private Reservation charge(Caller.User user, long bytes) {
        Reservation part = memory.take(user, bytes);
        shared.charge(bytes);
        return () -> {
            shared.release(bytes);
            part.close();
        };
    }

    private Reservation watcher(Reservation connection, Reservation bytes) {
        watchers++;
        return () -> {
            synchronized (this) {
                watchers--;
                connection.close();
                bytes.close();
            }
        };
    }

    public synchronized int watchers() {
        return watchers;
    }

    private final class Limit {
        private final LongUnaryOperator freeIfUsed;
        private final Map<UserId, Long> ofUsers = new HashMap<>();
        private final Map<TenantId, Long> ofTenants = new HashMap<>();
        private long used;

        Limit(LongUnaryOperator freeIfUsed) {
            this.freeIfUsed = freeIfUsed;
        }

        void require(Caller.User user, long amount) {
            long free = freeIfUsed.applyAsLong(used) - amount;
            if (ofUsers.getOrDefault(user.id(), 0L) > USER_FACTOR * free
                    || ofTenants.getOrDefault(user.tenant().id(), 0L) > TENANT_FACTOR * free) {
                throw new S3ErrorException(
                        S3ErrorCode.SLOW_DOWN,
                        "Too many requests wait for events. Please try again later, or read without waiting.");
            }
        }

        Reservation take(Caller.User user, long amount) {
            UserId id = user.id();
            TenantId tenant = user.tenant().id();
            add(id, tenant, amount);
            return () -> add(id, tenant, -amount);
        }

        private void add(UserId user, TenantId tenant, long amount) {
            synchronized (WatcherLimits.this) {
                used += amount;
                ofUsers.merge(user, amount, Long::sum);
                ofUsers.remove(user, 0L);
                ofTenants.merge(tenant, amount, Long::sum);
                ofTenants.remove(tenant, 0L);
            }
        }
    }
}
