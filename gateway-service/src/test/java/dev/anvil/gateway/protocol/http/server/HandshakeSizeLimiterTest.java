package dev.anvil.gateway.protocol.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;

class HandshakeSizeLimiterTest {
    @Test
    void aClientCannotFillTheMemoryWhileItsHandshakeWaitsForAThread() throws Exception {
        List<Runnable> waiting = new ArrayList<>();
        EmbeddedChannel server =
                new EmbeddedChannel(new HandshakeSizeLimiter(), new SslHandler(engine(false), waiting::add));
        ByteBuffer hello = ByteBuffer.allocate(32 << 10);
        engine(true).wrap(ByteBuffer.allocate(0), hello);
        server.writeInbound(Unpooled.wrappedBuffer(hello.flip()));
        assertThat(waiting).hasSize(1);

        int kibibytes = 0;
        for (; kibibytes < 1_000 && server.isOpen(); kibibytes++) {
            server.writeInbound(Unpooled.wrappedBuffer(new byte[1 << 10]));
        }

        assertThat(kibibytes).isBetween(16, 64);
    }

    private static SSLEngine engine(boolean client) throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(client);
        return engine;
    }
}
