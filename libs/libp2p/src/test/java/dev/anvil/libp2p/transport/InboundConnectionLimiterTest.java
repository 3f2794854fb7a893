package dev.anvil.libp2p.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class InboundConnectionLimiterTest {
    private static final InetAddress ONE = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress OTHER = InetAddress.ofLiteral("192.0.2.2");

    private final InboundConnectionLimiter slots = new InboundConnectionLimiter(
            new QuicLimits(Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofSeconds(1), 10, 10, 1, 4, 2, 3));

    @Test
    void connectionsPerAddressAreLimited() {
        assertThat(slots.tryAccept(ONE)).isTrue();
        assertThat(slots.tryAccept(ONE)).isTrue();
        assertThat(slots.tryAccept(ONE)).isFalse();
        assertThat(slots.tryAccept(OTHER)).isTrue();
        slots.closed(ONE);
        slots.handshakeOver(ONE);
        slots.handshakeOver(ONE);
        assertThat(slots.tryAccept(ONE)).isTrue();
    }

    @Test
    void oneAddressLeavesHandshakesForOthers() {
        InboundConnectionLimiter usual = new InboundConnectionLimiter(QuicLimits.DEFAULT);
        for (int i = 0; i < QuicLimits.DEFAULT.maxHandshakes(); i++) {
            usual.tryAccept(ONE);
        }
        assertThat(usual.accepted()).isEqualTo(QuicLimits.DEFAULT.maxHandshakes() / 2);
        assertThat(usual.tryAccept(OTHER)).isTrue();
    }

    @Test
    void theAddressesOfAnIpv6NetworkShareTheirHandshakes() {
        InboundConnectionLimiter usual = new InboundConnectionLimiter(QuicLimits.DEFAULT);
        for (int i = 1; i <= QuicLimits.DEFAULT.maxHandshakes(); i++) {
            usual.tryAccept(InetAddress.ofLiteral("2001:db8::" + i));
        }

        assertThat(usual.tryAccept(InetAddress.ofLiteral("2001:db8:0:1::1"))).isTrue();
    }

    @Test
    void concurrentHandshakesAreLimited() {
        slots.tryAccept(ONE);
        slots.tryAccept(ONE);
        slots.tryAccept(OTHER);
        assertThat(slots.tryAccept(OTHER)).isFalse();
        slots.handshakeOver(OTHER);
        assertThat(slots.tryAccept(OTHER)).isTrue();
        slots.handshakeOver(OTHER);
        assertThat(slots.tryAccept(InetAddress.ofLiteral("192.0.2.3"))).isFalse();
    }
}
