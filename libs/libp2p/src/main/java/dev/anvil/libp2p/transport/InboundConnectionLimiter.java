package dev.anvil.libp2p.transport;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * Limits inbound connections, in total and per address. An address can have as many incomplete handshakes as remain for
 * all others, so that it cannot keep them from connecting. Its rate is limited too, because handshakes run on the event
 * loop that also receives the heartbeats.
 */
final class InboundConnectionLimiter {
    static final int HANDSHAKES_PER_SECOND = 16;
    private static final int MAX_REMEMBERED_NETWORKS = 1024;

    private final QuicLimits limits;
    private final InstantSource clock;
    private final SequencedMap<ByteBuffer, TokenBucket> rates = new LinkedHashMap<>();
    private final Map<InetAddress, Integer> perAddress = new HashMap<>();
    private final Map<ByteBuffer, Integer> handshakesPerAddress = new HashMap<>();
    private int accepted;
    private int handshakes;

    InboundConnectionLimiter(QuicLimits limits, InstantSource clock) {
        this.limits = limits;
        this.clock = clock;
    }

    /** Reserves a place for a handshake and the connection that results from it, if the limits allow it. */
    synchronized boolean tryAccept(InetAddress address) {
        int fromAddress = perAddress.getOrDefault(address, 0);
        if (accepted >= limits.maxConnections()
                || handshakesPerAddress.getOrDefault(networkOf(address), 0) >= limits.maxHandshakes() - handshakes
                || fromAddress >= limits.maxConnectionsPerAddress()
                || !isWithinRate(networkOf(address))) {
            return false;
        }
        accepted++;
        handshakes++;
        handshakesPerAddress.merge(networkOf(address), 1, Integer::sum);
        perAddress.put(address, fromAddress + 1);
        return true;
    }

    /** The burst lets all peers that share an address connect at once. */
    private boolean isWithinRate(ByteBuffer network) {
        long now = TimeUnit.MILLISECONDS.toNanos(clock.millis());
        TokenBucket rate = rates.computeIfAbsent(
                network,
                _ -> new TokenBucket(
                        HANDSHAKES_PER_SECOND, HANDSHAKES_PER_SECOND + limits.maxConnectionsPerAddress(), now));
        if (rates.size() > MAX_REMEMBERED_NETWORKS) {
            rates.pollFirstEntry();
        }
        return rate.tryTake(1, now);
    }

    synchronized void handshakeOver(InetAddress address) {
        handshakesPerAddress.computeIfPresent(networkOf(address), (_, count) -> count == 1 ? null : count - 1);
        handshakes--;
    }

    /** With IPv6, one client usually has all addresses of a /64 network. */
    private static ByteBuffer networkOf(InetAddress address) {
        byte[] bytes = address.getAddress();
        return ByteBuffer.wrap(bytes, 0, Math.min(bytes.length, Long.BYTES));
    }

    synchronized void closed(InetAddress address) {
        accepted--;
        perAddress.computeIfPresent(address, (_, count) -> count == 1 ? null : count - 1);
    }

    synchronized int accepted() {
        return accepted;
    }
}
