package dev.anvil.gateway.protocol.http.server;

import io.grpc.ServerCredentials;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import java.util.List;
import org.springframework.grpc.server.NettyGrpcServerFactory;
import org.springframework.grpc.server.ServerBuilderCustomizer;

/**
 * Creates Spring's native gRPC server with a custom protocol negotiator, which gRPC only accepts as part of the
 * server's credentials.
 */
final class SharedPortServerFactory extends NettyGrpcServerFactory {
    private final SharedPortNegotiator negotiator;

    SharedPortServerFactory(
            String address,
            List<ServerBuilderCustomizer<NettyServerBuilder>> customizers,
            SharedPortNegotiator negotiator) {
        super(address, customizers, null, null, null);
        this.negotiator = negotiator;
    }

    @Override
    protected ServerCredentials credentials() {
        return InternalNettyServerCredentials.create(negotiator);
    }
}
