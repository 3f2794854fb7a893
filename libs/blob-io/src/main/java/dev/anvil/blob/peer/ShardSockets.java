package dev.anvil.blob.peer;

import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.memory.DirectBufferPool;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.socket.TooManySocketsException;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sockets over which this process reads and writes long shards, with a pool for each node (ADR 78).
 *
 * <p>A transfer has a socket to itself, and does not depend on getting one: without an idle socket it uses gRPC, and a
 * new socket is opened in the background for later transfers. A blocked port, a full pool or a slow handshake therefore
 * costs processor time, but fails no request.
 *
 * <p>After a failed handshake or a broken transfer, the idle sockets of that node are closed, and no new one is opened
 * for a time that doubles with each failure. Only a completed transfer ends this.
 */
public final class ShardSockets implements AutoCloseable, MeterBinder {
    /** Shorter shards share the streams of gRPC, which needs fewer system calls for them. */
    static final int MIN_SHARD_BYTES = 64 << 10;

    /** The buffers of a socket, and a unit on its way before and after its encryption. */
    private static final int SOCKET_BYTES = 768 << 10;

    /** A long transfer waits this long for the socket that it has caused to be opened. */
    private static final Duration MAX_CONNECT_WAIT = Duration.ofMillis(50);

    /** Clients that abort downloads close sockets, and must not keep the processors busy with handshakes. */
    private static final long CONNECT_INTERVAL_NANOS = Duration.ofMillis(50).toNanos();

    private static final int CONNECT_BURST = 32;
    private static final Duration MIN_BACKOFF = Duration.ofSeconds(1);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(1);

    /** A node that restarts can refuse sockets for a moment in which it answers gRPC. */
    private static final int FAILURES_UNTIL_BLOCKED = 3;

    /** A node that has left, or to which nothing is sent, is no longer tried, and then no longer counts as blocked. */
    private static final Duration BLOCKED_REPORT = Duration.ofMinutes(3);

    private static final Logger LOG = LoggerFactory.getLogger(ShardSockets.class);

    /** The state of one address. Guarded by the lock of the enclosing instance. */
    private static final class NodeState {
        /** The socket that was used last is taken first, so that surplus ones expire. */
        private final Deque<ShardSocket> idle = new ArrayDeque<>();

        private int failures;
        private long pausedUntil = System.nanoTime();
        private long failedAt = pausedUntil - MIN_BACKOFF.toNanos();
        private boolean blocked;
    }

    private final ServiceChannelFactory channels;
    private final DirectBufferPool buffers;
    private final int maxSockets;
    private final Map<HostPort, NodeState> nodes = new HashMap<>();
    private final Set<ShardSocket> open = new HashSet<>();
    private final LongAdder bySocket = new LongAdder();
    private final LongAdder byGrpc = new LongAdder();

    private int connecting;
    private long nextConnect = System.nanoTime() - CONNECT_BURST * CONNECT_INTERVAL_NANOS;
    private boolean closed;

    /** @param memory the account of the buffers, which also limits the number of sockets */
    public ShardSockets(ServiceChannelFactory channels, MemoryAccount memory, boolean on) {
        this.channels = channels;
        this.buffers = new DirectBufferPool(memory);
        this.maxSockets = on ? memory.maxItems(SOCKET_BYTES) : 0;
    }

    /** Returns the pool of the account, from which the units of transfers should come too. */
    public DirectBufferPool buffers() {
        return buffers;
    }

    /**
     * Returns a socket for one transfer, or empty if the transfer has to use gRPC.
     *
     * @param worthWaiting whether the transfer is long enough to wait a moment for a new socket
     * @param answersGrpc tells a blocked way from a node that is down; it may block
     */
    Optional<ShardSocket> take(HostPort node, boolean worthWaiting, BooleanSupplier answersGrpc) {
        Optional<ShardSocket> socket = takeIdle(node);
        if (socket.isEmpty() && mayConnect(node)) {
            boolean waits = worthWaiting && !hasFailed(node);
            CountDownLatch attempted = new CountDownLatch(1);
            Thread.ofVirtual().name("shard-socket").start(() -> connectAndServe(node, attempted, answersGrpc));
            if (waits && await(attempted)) {
                socket = takeIdle(node);
            }
        }
        (socket.isPresent() ? bySocket : byGrpc).increment();
        return socket;
    }

    private static boolean await(CountDownLatch attempted) {
        try {
            return attempted.await(MAX_CONNECT_WAIT.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private NodeState stateOf(HostPort node) {
        return nodes.computeIfAbsent(node, _ -> new NodeState());
    }

    private synchronized Optional<ShardSocket> takeIdle(HostPort node) {
        Deque<ShardSocket> idle = stateOf(node).idle;
        for (ShardSocket socket = idle.poll(); socket != null; socket = idle.poll()) {
            if (socket.reserve()) {
                return Optional.of(socket);
            }
        }
        return Optional.empty();
    }

    private synchronized boolean hasFailed(HostPort node) {
        return stateOf(node).failures > 0;
    }

    private synchronized boolean mayConnect(HostPort node) {
        long now = System.nanoTime();
        NodeState state = stateOf(node);
        if (closed || open.size() + connecting >= maxSockets || now - nextConnect < 0 || now - state.pausedUntil < 0) {
            return false;
        }
        long earliest = now - CONNECT_BURST * CONNECT_INTERVAL_NANOS;
        nextConnect = (nextConnect - earliest > 0 ? nextConnect : earliest) + CONNECT_INTERVAL_NANOS;
        if (state.failures > 0) {
            pause(state);
        }
        connecting++;
        return true;
    }

    private static void pause(NodeState state) {
        long nanos = MIN_BACKOFF.toNanos() << Math.clamp(state.failures - 1, 0, Byte.SIZE);
        state.pausedUntil = System.nanoTime() + Math.min(nanos, MAX_BACKOFF.toNanos());
    }

    private void connectAndServe(HostPort node, CountDownLatch attempted, BooleanSupplier answersGrpc) {
        ShardSocket socket;
        try {
            socket = new ShardSocket(channels.openSocket(node, buffers), channels::proof, poolOf(node));
            onConnected(node, socket);
        } catch (TooManySocketsException _) {
            synchronized (this) {
                pause(stateOf(node));
            }
            return;
        } catch (IOException e) {
            attempted.countDown();
            onFailure(node, e, answersGrpc.getAsBoolean());
            return;
        } finally {
            synchronized (this) {
                connecting--;
            }
            attempted.countDown();
        }
        try {
            socket.receiveUntilClosed();
        } finally {
            onClosed(node, socket);
        }
        socket.breakage().ifPresent(cause -> onFailure(node, cause, answersGrpc.getAsBoolean()));
    }

    private ShardSocket.Pool poolOf(HostPort node) {
        return new ShardSocket.Pool() {
            @Override
            public void onFinished(ShardSocket socket) {
                onCompleted(node, socket);
            }

            @Override
            public void onSilent() {
                avoid(node);
            }
        };
    }

    private synchronized void onConnected(HostPort node, ShardSocket socket) {
        open.add(socket);
        giveBack(node, socket);
    }

    private synchronized void onCompleted(HostPort node, ShardSocket socket) {
        NodeState state = stateOf(node);
        if (state.blocked) {
            LOG.info("Long shards use sockets again: {}", node);
        }
        if (state.failures > 0) {
            state.failures = 0;
            state.blocked = false;
            state.pausedUntil = System.nanoTime();
        }
        giveBack(node, socket);
    }

    /** The other sockets of the node would notice a restart or a firewall only in their next transfers. */
    private synchronized void avoid(HostPort node) {
        NodeState state = stateOf(node);
        state.idle.forEach(ShardSocket::abort);
        state.idle.clear();
        pause(state);
    }

    private synchronized void onFailure(HostPort node, IOException failure, boolean answersGrpc) {
        NodeState state = stateOf(node);
        if (System.nanoTime() - state.failedAt < MIN_BACKOFF.toNanos()) {
            // One event can end many sockets.
            return;
        }
        state.failedAt = System.nanoTime();
        if (!answersGrpc) {
            state.failures = 1;
            state.blocked = false;
        } else if (++state.failures >= FAILURES_UNTIL_BLOCKED && !state.blocked) {
            state.blocked = true;
            LOG.warn(
                    "Long shards use gRPC, which needs more processor time, because the sockets to a node fail:"
                            + " {}: {}. Let plain TCP through to this port, or set ANVIL_SHARD_SOCKETS=false",
                    node,
                    FailureMessage.of(failure));
        }
        pause(state);
    }

    private synchronized void giveBack(HostPort node, ShardSocket socket) {
        if (closed) {
            socket.abort();
        } else if (socket.idle()) {
            stateOf(node).idle.push(socket);
        }
    }

    private synchronized void onClosed(HostPort node, ShardSocket socket) {
        open.remove(socket);
        stateOf(node).idle.remove(socket);
        if (socket.breakage().isPresent()) {
            avoid(node);
        }
    }

    private synchronized long blockedNodes() {
        long now = System.nanoTime();
        return nodes.values().stream()
                .filter(state -> state.blocked && now - state.failedAt < BLOCKED_REPORT.toNanos())
                .count();
    }

    @Override
    public void bindTo(MeterRegistry meters) {
        Map.of("socket", bySocket, "grpc", byGrpc)
                .forEach((way, count) -> FunctionCounter.builder("anvil.shard.transfers", count, LongAdder::sum)
                        .tag("way", way)
                        .register(meters));
        Gauge.builder("anvil.shard.sockets.blocked", this::blockedNodes).register(meters);
    }

    @Override
    public synchronized void close() {
        closed = true;
        open.forEach(ShardSocket::abort);
    }
}
