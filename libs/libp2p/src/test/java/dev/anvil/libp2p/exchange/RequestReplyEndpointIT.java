package dev.anvil.libp2p.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.libp2p.TestHosts;
import dev.anvil.libp2p.host.Host;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.time.Duration;
import org.junit.jupiter.api.Test;

@RunsIn(Level.CI)
final class RequestReplyEndpointIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_BYTES = 100_000;

    @Test
    void requestGetsItsReply() throws Exception {
        try (TestHosts hosts = new TestHosts()) {
            Host server = hosts.start();
            Host client = hosts.start();
            new RequestReplyEndpoint(server, "/test/1", MAX_BYTES).serve((peer, request) -> {
                assertThat(peer).isEqualTo(client.peerId());
                if (request.length == 0) {
                    throw new IllegalArgumentException("empty request");
                }
                return request;
            });
            RequestReplyEndpoint exchange = new RequestReplyEndpoint(client, "/test/1", MAX_BYTES);
            assertThatThrownBy(() -> exchange.request(server.peerId(), new byte[1], TIMEOUT))
                    .hasMessageContaining("not connected");
            client.dial(TestHosts.address(server));
            byte[] large = new byte[MAX_BYTES];
            large[7] = 7;
            assertThat(exchange.request(server.peerId(), large, TIMEOUT)).isEqualTo(large);
            for (byte i = 1; i < 50; i++) {
                assertThat(exchange.request(server.peerId(), new byte[] {i}, TIMEOUT))
                        .containsExactly(i);
            }
            assertThatThrownBy(() -> exchange.request(server.peerId(), new byte[0], TIMEOUT))
                    .isInstanceOf(ExchangeException.class);
            assertThatThrownBy(() -> new RequestReplyEndpoint(client, "/test/2", MAX_BYTES)
                            .request(server.peerId(), large, TIMEOUT))
                    .isInstanceOf(ExchangeException.class);
        }
    }
}
