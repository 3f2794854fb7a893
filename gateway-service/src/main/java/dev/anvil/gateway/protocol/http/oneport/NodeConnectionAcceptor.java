package dev.anvil.gateway.protocol.http.oneport;

import dev.anvil.runtime.port.UnverifiedConnectionLimiter;
import io.grpc.netty.GrpcSslContexts;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;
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
    private static final HandshakeThreads THREAD = new HandshakeThreads("node-handshakes", 1, MAX_HANDSHAKES);

    private final SslContext context;
    private final Supplier<Optional<InetSocketAddress>> server;
    private final UnverifiedConnectionLimiter handshakes = new UnverifiedConnectionLimiter(MAX_HANDSHAKES);

    NodeConnectionAcceptor(InterNodeRelayTarget relayTarget) {
        try {
            this.context = GrpcSslContexts.configure(SslContextBuilder.forServer(
                            relayTarget.tls().managers().getKeyManagerFactory()))
                    .option(OpenSslContextOption.GROUPS, KEY_EXCHANGES)
                    .trustManager(relayTarget.tls().managers().getTrustManagerFactory())
                    .clientAuth(ClientAuth.REQUIRE)
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException("invalid certificate for connections between nodes", e);
        }
        this.server = relayTarget.server();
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

    /** Relays a connection after its handshake. Other nodes connect again until this one has started. */
    void relay(Channel client, ProtocolDetector detector) {
        server.get()
                .ifPresentOrElse(
                        address -> new ConnectionRelay(
                                        _ -> TomcatConnectionFactory.connect(client, address, RelayHandler.to(client)))
                                .start(client, detector),
                        client::close);
    }
}
