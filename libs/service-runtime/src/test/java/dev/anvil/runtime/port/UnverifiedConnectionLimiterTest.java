package dev.anvil.runtime.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnverifiedConnectionLimiterTest {
    private static final int LIMIT = 8;

    private final UnverifiedConnectionLimiter connections = new UnverifiedConnectionLimiter(LIMIT);

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.66", "2001:db8:66::%d"})
    void clientWithManyConnectionsDisplacesOnlyItsOwn(String attacker) {
        EmbeddedChannel node = connect("192.0.2.1");
        List<EmbeddedChannel> flood = IntStream.range(0, 100)
                .mapToObj(i -> connect(attacker.formatted(i)))
                .toList();
        assertThat(isOpen(node)).isTrue();
        assertThat(flood)
                .filteredOn(UnverifiedConnectionLimiterTest::isOpen)
                .isEqualTo(flood.subList(101 - LIMIT, 100));
    }

    @Test
    void oldestConnectionIsDisplacedIfAllAddressesHaveOne() {
        List<EmbeddedChannel> all = IntStream.rangeClosed(0, LIMIT)
                .mapToObj(i -> connect("192.0.2." + i))
                .toList();
        assertThat(all).filteredOn(UnverifiedConnectionLimiterTest::isOpen).isEqualTo(all.subList(1, LIMIT + 1));
    }

    @Test
    void verifiedAndClosedConnectionsDoNotCount() {
        EmbeddedChannel verified = connect("192.0.2.1");
        connections.remove(verified);
        var _ = connect("192.0.2.1").close();
        assertThat(connections.size()).isZero();
        IntStream.range(0, 100).forEach(_ -> connect("192.0.2.1"));
        assertThat(isOpen(verified)).isTrue();
    }

    private EmbeddedChannel connect(String address) {
        EmbeddedChannel channel = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(InetAddress.ofLiteral(address), 40_000);
            }
        };
        connections.add(channel);
        return channel;
    }

    private static boolean isOpen(EmbeddedChannel channel) {
        channel.runPendingTasks();
        return channel.isOpen();
    }
}
