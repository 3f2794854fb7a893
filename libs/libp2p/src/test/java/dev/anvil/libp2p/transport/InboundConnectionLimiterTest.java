package dev.anvil.libp2p.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class InboundConnectionLimiterTest {
    private static final InetAddress ONE = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress OTHER = InetAddress.ofLiteral("192.0.2.2");

    private final InboundConnectionLimiter limiter = new InboundConnectionLimiter(
            new QuicLimits(Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofSeconds(1), 10, 10, 1, 4, 2, 3));

    @Test
    void connectionsPerAddressAreLimited() {
        assertThat(limiter.tryAccept(ONE)).isTrue();
        assertThat(limiter.tryAccept(ONE)).isTrue();
        assertThat(limiter.tryAccept(ONE)).isFalse();
        assertThat(limiter.tryAccept(OTHER)).isTrue();
        limiter.closed(ONE);
        limiter.handshakeOver(ONE);
        limiter.handshakeOver(ONE);
        assertThat(limiter.tryAccept(ONE)).isTrue();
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
        limiter.tryAccept(ONE);
        limiter.tryAccept(ONE);
        limiter.tryAccept(OTHER);
        assertThat(limiter.tryAccept(OTHER)).isFalse();
        limiter.handshakeOver(OTHER);
        assertThat(limiter.tryAccept(OTHER)).isTrue();
        limiter.handshakeOver(OTHER);
        assertThat(limiter.tryAccept(InetAddress.ofLiteral("192.0.2.3"))).isFalse();
    }
}
