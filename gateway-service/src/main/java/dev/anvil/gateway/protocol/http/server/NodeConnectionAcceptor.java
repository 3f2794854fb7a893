package dev.anvil.gateway.protocol.http.server;

import dev.anvil.runtime.port.UnverifiedConnectionLimiter;
import dev.anvil.runtime.socket.SocketPort;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import java.util.Optional;

/** Accepts the connections of other nodes on the shared port. */
final class NodeConnectionAcceptor {
    /**
     * A handshake occupies about 100 KiB and takes milliseconds. Clients without a certificate could start many of
     * them, so a new one ends another.
     */
    private static final int MAX_HANDSHAKES = 32;

    /** BoringSSL only verifies certificates here, and does the rest on the thread of the connection. */
    private static final HandshakeThreads THREAD = new HandshakeThreads("node-handshakes", 1);

    private final InterNodePort port;
    private final UnverifiedConnectionLimiter handshakes = new UnverifiedConnectionLimiter(MAX_HANDSHAKES);

    NodeConnectionAcceptor(InterNodePort nodePort) {
        this.port = nodePort;
    }

    /** Takes a connection for long shards away from Netty. The storage node verifies its client. */
    void detach(Channel client) {
        new SocketPort(port.sockets(), Optional.of(port.tls())).detach(client);
    }

    /** Returns the handler for a new connection, which is closed if the client has no certificate of the cluster. */
    SslHandler newHandler(ByteBufAllocator buffers, Channel client, Runnable accepted) {
        handshakes.add(client);
        SslHandler handler = port.tls().newServerHandler(buffers, THREAD.of(client));
        handler.handshakeFuture().addListener(handshake -> {
            handshakes.remove(client);
            if (handshake.isSuccess()) {
                accepted.run();
            } else {
                client.close();
            }
        });
        return handler;
    }

    /** Gives a connection to the server for other nodes, after its handshake. */
    void handOver(Channel client, ByteBuf received) {
        ChannelPipeline pipeline = client.pipeline();
        ChannelHandlerContext tls = pipeline.context(SslHandler.class);
        while (pipeline.lastContext() != tls) {
            pipeline.removeLast();
        }
        port.server().accept(client);
        pipeline.addLast(new ChannelOutboundHandlerAdapter() {
            /** A gateway that stops must not wait for the streams of other nodes, which never end. */
            @Override
            public void close(ChannelHandlerContext context, ChannelPromise promise) {
                tls.close(promise);
            }
        });
        tls.fireChannelRead(received);
    }
}
