package dev.anvil.libp2p.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.libp2p.hostkey.HostKey;
import dev.anvil.libp2p.tls.QuicTls;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

final class QuicTransportTest {
    /** The verification of a certificate reads the clock, which reveals its thread. */
    private final Set<Thread> clockReaders = ConcurrentHashMap.newKeySet();

    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();

    /** On another thread, it would race with the event loop for native memory, and could crash the JVM. */
    @Test
    void handshakeRunsOnTheEventLoopOfItsConnection() throws IOException {
        try (QuicTransport server = transport();
                QuicTransport client = transport()) {
            var _ = client.dial(server.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)), null);
            await().until(() -> connections.size() == 2);
        }

        clockReaders.remove(Thread.currentThread());
        assertThat(clockReaders).isNotEmpty().hasOnlyElementsOfType(FastThreadLocalThread.class);
    }

    private QuicTransport transport() {
        InstantSource clock = () -> {
            clockReaders.add(Thread.currentThread());
            return Instant.now();
        };
        QuicTls tls = new QuicTls(HostKey.generate(), Duration.ofDays(1), clock);
        return new QuicTransport(tls, QuicLimits.DEFAULT, new ProtocolRegistry(), new ConnectionListener() {
            @Override
            public void established(Connection connection) {
                connections.add(connection);
            }

            @Override
            public void lost(Connection connection, String reason) {}
        });
    }
}
