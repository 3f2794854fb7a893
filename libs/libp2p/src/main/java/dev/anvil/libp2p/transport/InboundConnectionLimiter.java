package dev.anvil.libp2p.transport;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits inbound connections, in total and per address. An address can have as many incomplete handshakes as remain for
 * all others, so that it cannot keep them from connecting.
 */
final class InboundConnectionLimiter {
    private final QuicLimits limits;
    private final Map<InetAddress, Integer> perAddress = new HashMap<>();
    private final Map<ByteBuffer, Integer> handshakesPerAddress = new HashMap<>();
    private int accepted;
    private int handshakes;

    InboundConnectionLimiter(QuicLimits limits) {
        this.limits = limits;
    }

    /** Reserves a permit for a handshake and the connection that results from it, if the limits allow it. */
    synchronized boolean tryAccept(InetAddress address) {
        int fromAddress = perAddress.getOrDefault(address, 0);
        if (accepted >= limits.maxConnections()
                || handshakesPerAddress.getOrDefault(networkOf(address), 0) >= limits.maxHandshakes() - handshakes
                || fromAddress >= limits.maxConnectionsPerAddress()) {
            return false;
        }
        accepted++;
        handshakes++;
        handshakesPerAddress.merge(networkOf(address), 1, Integer::sum);
        perAddress.put(address, fromAddress + 1);
        return true;
    }

    synchronized void handshakeOver(InetAddress address) {
        handshakesPerAddress.computeIfPresent(networkOf(address), (_, count) -> count == 1 ? null : count - 1);
        handshakes--;
    }

    /** With IPv6, one client usually has all addresses of a /64 network. */
    static ByteBuffer networkOf(InetAddress address) {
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
