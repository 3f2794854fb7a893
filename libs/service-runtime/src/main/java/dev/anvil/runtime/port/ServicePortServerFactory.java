package dev.anvil.runtime.port;

import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.socket.SocketPort;
import io.grpc.ServerCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.grpc.server.NettyGrpcServerFactory;
import org.springframework.grpc.server.ServerBuilderCustomizer;

/** Creates Spring's native gRPC server with a {@link CredentialCheckingFrameListener} for each connection. */
final class ServicePortServerFactory extends NettyGrpcServerFactory {
    private final ServiceCredential credential;
    private final UnverifiedConnectionLimiter unverified;
    private final Optional<SocketPort> sockets;

    /** @param tls null for connections without TLS */
    ServicePortServerFactory(
            String address,
            List<ServerBuilderCustomizer<NettyServerBuilder>> customizers,
            @Nullable SslManagerBundle tls,
            ServiceCredential credential,
            UnverifiedConnectionLimiter unverified,
            Optional<SocketPort> sockets) {
        super(
                address,
                customizers,
                tls == null ? null : tls.getKeyManagerFactory(),
                tls == null ? null : tls.getTrustManagerFactory(),
                // Callers without a certificate of the cluster are rejected during the handshake.
                tls == null ? null : TlsServerCredentials.ClientAuth.REQUIRE);
        this.credential = credential;
        this.unverified = unverified;
        this.sockets = sockets;
    }

    @Override
    protected ServerCredentials credentials() {
        return CredentialCheckingNegotiator.addTo(super.credentials(), credential, unverified, sockets);
    }
}
