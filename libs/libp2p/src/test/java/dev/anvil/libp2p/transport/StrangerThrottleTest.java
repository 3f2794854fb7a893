package dev.anvil.libp2p.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

final class StrangerThrottleTest {
    private static final InetSocketAddress NODE = sender("2001:db8::1", 1000);
    private static final InetSocketAddress STRANGER = sender("2001:db8:0:1::2", 1000);

    private Duration elapsed = Duration.ZERO;
    private Duration cpuTime = Duration.ZERO;
    private Duration costOfPacket = Duration.ofMillis(10);

    private final StrangerThrottle throttle = new StrangerThrottle(() -> elapsed.toNanos(), () -> cpuTime.toNanos());
    private final EmbeddedChannel socket = new EmbeddedChannel(throttle, new CostlyCodec());

    @Test
    void oneAddressGetsAFifthOfTheTimeAndLeavesTheRestToOthers() {
        assertThat(shareOfFlood(port -> new InetSocketAddress(STRANGER.getAddress(), port)))
                .isBetween(0.19, 0.22);
        assertThat(isHandled(NODE)).isTrue();
    }

    @Test
    void allAddressesOfAnIpv6NetworkCountAsOne() {
        assertThat(shareOfFlood(host -> sender("2001:db8:0:1::" + Integer.toHexString(host), 1000)))
                .isBetween(0.19, 0.22);
    }

    @Test
    void allStrangersTogetherGetHalfOfTheTime() {
        assertThat(shareOfFlood(network -> sender("2001:db8:1:" + Integer.toHexString(network) + "::1", 1000)))
                .isBetween(0.49, 0.53);
    }

    @Test
    void trustedConnectionIsNotLimitedUntilItCloses() {
        throttle.trust(NODE);
        assertThat(shareOfFlood(_ -> NODE)).isEqualTo(1.0);

        throttle.trustedConnectionClosed(NODE);
        assertThat(shareOfFlood(_ -> NODE)).isLessThan(0.22);
    }

    @Test
    void strangerAtTheAddressOfATrustedConnectionIsLimited() {
        throttle.trust(NODE);

        assertThat(shareOfFlood(_ -> new InetSocketAddress(NODE.getAddress(), 2000)))
                .isLessThan(0.22);
        assertThat(isHandled(NODE)).isTrue();
    }

    @Test
    void slowFirstPacketDoesNotLockOutTheSender() {
        costOfPacket = Duration.ofMinutes(1);

        assertThat(isHandled(NODE)).isTrue();
        assertThat(isHandled(NODE)).isTrue();
    }

    /** Sends packets for a minute, and returns the share of that time in which the codec was busy. */
    private double shareOfFlood(IntFunction<InetSocketAddress> senders) {
        Duration start = elapsed;
        Duration cpuAtStart = cpuTime;
        for (int i = 1; elapsed.minus(start).toMinutes() < 1; i++) {
            if (!isHandled(senders.apply(i))) {
                elapsed = elapsed.plusMillis(1);
            }
        }
        return (double) cpuTime.minus(cpuAtStart).toMillis()
                / elapsed.minus(start).toMillis();
    }

    private boolean isHandled(InetSocketAddress sender) {
        Duration before = cpuTime;
        DatagramPacket packet = new DatagramPacket(Unpooled.buffer(1), sender("2001:db8::ffff", 7443), sender);
        socket.writeInbound(packet);
        assertThat(packet.refCnt()).isZero();
        return !cpuTime.equals(before);
    }

    private static InetSocketAddress sender(String address, int port) {
        return new InetSocketAddress(InetAddress.ofLiteral(address), port);
    }

    private final class CostlyCodec extends SimpleChannelInboundHandler<DatagramPacket> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
            elapsed = elapsed.plus(costOfPacket);
            cpuTime = cpuTime.plus(costOfPacket);
        }
    }
}
