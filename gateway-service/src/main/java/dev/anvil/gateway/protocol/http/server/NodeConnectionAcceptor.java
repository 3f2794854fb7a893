package dev.anvil.gateway.protocol.http.server;

import dev.anvil.runtime.port.UnverifiedConnectionLimiter;
import io.grpc.netty.GrpcSslContexts;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/** Accepts the connections of other nodes on the shared port. */
final class NodeConnectionAcceptor {
    /**
     * A handshake occupies about 100 KiB and takes milliseconds. Clients without a certificate could start many of
     * them, so a new one ends another.
     */
    private static final int MAX_HANDSHAKES = 32;

    /** The fastest ones. Otherwise a client could choose one that needs many times as much processor time. */
    private static final String[] KEY_EXCHANGES = {"x25519", "secp256r1"};

    /** BoringSSL only verifies certificates here, and does the rest on the thread of the connection. */
    private static final HandshakeThreads THREAD = new HandshakeThreads("node-handshakes", 1);

    private final SslContext context;
    private final Consumer<Channel> server;
    private final UnverifiedConnectionLimiter handshakes = new UnverifiedConnectionLimiter(MAX_HANDSHAKES);

    NodeConnectionAcceptor(InterNodePort nodePort) {
        try {
            this.context = GrpcSslContexts.configure(SslContextBuilder.forServer(
                            nodePort.tls().managers().getKeyManagerFactory()))
                    .option(OpenSslContextOption.GROUPS, KEY_EXCHANGES)
                    .trustManager(nodePort.tls().managers().getTrustManagerFactory())
                    .clientAuth(ClientAuth.REQUIRE)
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException("invalid certificate for connections between nodes", e);
        }
        this.server = nodePort.server();
    }

    /** Returns the handler for a new connection, which is closed if the client has no certificate of the cluster. */
    SslHandler newHandler(ByteBufAllocator buffers, Channel client, Runnable accepted) {
        handshakes.add(client);
        SslHandler handler = context.newHandler(buffers, THREAD.of(client));
        if (context instanceof JdkSslContext) {
            SSLParameters parameters = handler.engine().getSSLParameters();
            parameters.setNamedGroups(KEY_EXCHANGES);
            handler.engine().setSSLParameters(parameters);
        }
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
        server.accept(client);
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
