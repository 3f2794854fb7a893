package dev.anvil.gateway.protocol.http.oneport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OnePortConnectionLimiterTest {
    private static final int CONNECTIONS = 1_000;
    private static final int HTTP2_REQUESTS = 100;

    private final OnePortConnectionLimiter limiter = new OnePortConnectionLimiter(CONNECTIONS, HTTP2_REQUESTS);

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

    /** Like gRPC's handler, which waits for the client's answer to a ping. */
    private static final class DelayedClose extends ChannelOutboundHandlerAdapter {
        @Override
        public void close(ChannelHandlerContext context, ChannelPromise closed) {}
    }

    private final class Client {
        private final OnePortConnectionLimiter.Connection connection = limiter.add(new EmbeddedChannel());
        private final Queue<Promise<Void>> requests = new ArrayDeque<>();

        /** Starts requests until one would be refused. */
        void startAll() {
            while (connection.hasFreeHttp2Request()) {
                Promise<Void> request = ImmediateEventExecutor.INSTANCE.newPromise();
                connection.addHttp2Request(request);
                requests.add(request);
            }
        }

        void endOne() {
            if (!requests.isEmpty()) {
                requests.remove().setSuccess(null);
            }
        }
    }
}
