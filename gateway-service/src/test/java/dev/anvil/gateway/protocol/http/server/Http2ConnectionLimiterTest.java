package dev.anvil.gateway.protocol.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class Http2ConnectionLimiterTest {
    private static final int CONNECTIONS = 1_000;
    private static final int HTTP2_REQUESTS = 100;

    private final Http2ConnectionLimiter limiter = new Http2ConnectionLimiter(CONNECTIONS, HTTP2_REQUESTS);

    @Test
    void oneConnectionGetsHalfOfTheHttp2Requests() {
        Client client = new Client();
        client.startAll();
        assertThat(client.requests).hasSize(HTTP2_REQUESTS / 2);
    }

    @Test
    void busyConnectionsGetEqualShares() {
        List<Client> clients = Stream.generate(Client::new).limit(9).toList();
        for (int round = 0; round < HTTP2_REQUESTS; round++) {
            for (Client client : clients) {
                client.endOne();
                client.startAll();
            }
        }
        assertThat(clients).allSatisfy(client -> assertThat(client.requests).hasSize(HTTP2_REQUESTS / 10));
        Client late = new Client();
        late.startAll();
        assertThat(late.requests).isNotEmpty();
    }

    @Test
    void eachNewConnectionClosesAnotherIdleOneWithoutWaitingForItsClient() {
        List<EmbeddedChannel> channels = new ArrayList<>();
        for (int i = 0; i < 3 * CONNECTIONS; i++) {
            channels.add(new EmbeddedChannel(new DelayedClose()));
            var _ = limiter.add(channels.getLast());
        }
        channels.forEach(EmbeddedChannel::runPendingTasks);
        assertThat(channels)
                .filteredOn(EmbeddedChannel::isOpen)
                .hasSize(CONNECTIONS)
                .contains(channels.getLast());
    }

    @Test
    void busyConnectionsAreKeptAndLimited() {
        List<EmbeddedChannel> channels =
                Stream.generate(EmbeddedChannel::new).limit(3 * CONNECTIONS).toList();
        channels.forEach(channel -> limiter.add(channel).markBusy());
        channels.forEach(EmbeddedChannel::runPendingTasks);
        assertThat(channels).filteredOn(EmbeddedChannel::isOpen).isEqualTo(channels.subList(0, 2 * CONNECTIONS));
    }

    @Test
    void busyConnectionsOfOneAddressMakeWayForAnother() {
        List<EmbeddedChannel> flood =
                Stream.generate(EmbeddedChannel::new).limit(2 * CONNECTIONS).toList();
        flood.forEach(channel -> limiter.add(channel).markBusy());
        EmbeddedChannel honest = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
            }
        };
        var _ = limiter.add(honest);
        honest.runPendingTasks();
        flood.forEach(EmbeddedChannel::runPendingTasks);
        assertThat(honest.isOpen()).isTrue();
        assertThat(flood).filteredOn(EmbeddedChannel::isOpen).isEqualTo(flood.subList(1, flood.size()));
    }

    /** Like gRPC's handler, which waits for the client's answer to a ping. */
    private static final class DelayedClose extends ChannelOutboundHandlerAdapter {
        @Override
        public void close(ChannelHandlerContext context, ChannelPromise closed) {}
    }

    private final class Client {
        private final Http2ConnectionLimiter.Connection connection = limiter.add(new EmbeddedChannel());
        private final Queue<Long> requests = new ArrayDeque<>();

        /** Starts requests until one would be refused. */
        void startAll() {
            while (connection.mayStartRequest()) {
                connection.countWaiting(1);
                requests.add(1L);
            }
        }

        void endOne() {
            if (!requests.isEmpty()) {
                connection.countWaiting(-requests.remove());
            }
        }
    }
}
