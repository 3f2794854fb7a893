package dev.anvil.libp2p.transport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DatagramPacket;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the CPU time that the event loop of a socket spends on strangers, so that the packets of {@linkplain
 * Connection#trust trusted connections} still get through. This covers everything that a stranger can cause, from
 * handshakes with costly keys to streams and pings. Packets beyond the budget are dropped, and QUIC sends them again.
 * Elapsed time would be the wrong measure, because a busy machine would then lock out the nodes that join.
 *
 * <p>Use this handler on its event loop only.
 */
final class StrangerThrottle extends ChannelInboundHandlerAdapter {
    private static final int MICROS_PER_SECOND_PER_ADDRESS = 200_000;
    private static final int MICROS_PER_SECOND_IN_TOTAL = 500_000;

    /** A packet that takes longer has loaded classes, which is not the fault of its sender. */
    private static final int MAX_MICROS_PER_PACKET = 50_000;

    private static final int MAX_REMEMBERED_ADDRESSES = 1024;

    private final LongSupplier nanoTime;
    private final LongSupplier cpuNanos;
    private final TokenBucket total;
    private final SequencedMap<ByteBuffer, TokenBucket> budgets = new LinkedHashMap<>();
    private final Map<InetSocketAddress, Integer> trustedConnections = new HashMap<>();

    StrangerThrottle() {
        this(System::nanoTime, ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime);
    }

    StrangerThrottle(LongSupplier nanoTime, LongSupplier cpuNanos) {
        this.cpuNanos = cpuNanos;
        this.nanoTime = nanoTime;
        this.total = new TokenBucket(MICROS_PER_SECOND_IN_TOTAL, nanoTime.getAsLong());
    }

    void trust(InetSocketAddress sender) {
        trustedConnections.merge(sender, 1, Integer::sum);
    }

    void trustedConnectionClosed(InetSocketAddress sender) {
        trustedConnections.computeIfPresent(sender, (_, count) -> count == 1 ? null : count - 1);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        DatagramPacket packet = (DatagramPacket) message;
        if (trustedConnections.containsKey(packet.sender())) {
            context.fireChannelRead(packet);
            return;
        }
        long now = nanoTime.getAsLong();
        TokenBucket budget = budgetOf(packet.sender().getAddress(), now);
        if (budget.isOverdrawn(now) || total.isOverdrawn(now)) {
            packet.release();
            return;
        }
        long cpuBefore = cpuNanos.getAsLong();
        // The codec postpones part of its work until the read is complete.
        context.fireChannelRead(packet).fireChannelReadComplete();
        long spent = TimeUnit.NANOSECONDS.toMicros(cpuNanos.getAsLong() - cpuBefore);
        int micros = Math.clamp(spent, 0, MAX_MICROS_PER_PACKET);
        budget.take(micros, now);
        total.take(micros, now);
    }

    private TokenBucket budgetOf(InetAddress address, long now) {
        TokenBucket budget = budgets.computeIfAbsent(
                InboundConnectionLimiter.networkOf(address), _ -> new TokenBucket(MICROS_PER_SECOND_PER_ADDRESS, now));
        if (budgets.size() > MAX_REMEMBERED_ADDRESSES) {
            budgets.pollFirstEntry();
        }
        return budget;
    }
}
