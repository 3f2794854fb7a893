package dev.anvil.runtime.port;

import dev.anvil.runtime.channel.BulkTransferTuner;
import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.socket.SocketPort;
import io.grpc.ServerCredentials;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalNettyServerCredentials;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerAdapter;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.AsciiString;
import java.util.Optional;

/** Counts each connection as unverified, and adds a {@link CredentialCheckingFrameListener} to it. */
public final class CredentialCheckingNegotiator implements ProtocolNegotiator {
    private final ProtocolNegotiator connections;
    private final ServiceCredential credential;
    private final UnverifiedConnectionLimiter unverified;
    private final Optional<SocketPort> sockets;

    private CredentialCheckingNegotiator(
            ProtocolNegotiator connections,
            ServiceCredential credential,
            UnverifiedConnectionLimiter unverified,
            Optional<SocketPort> sockets) {
        this.connections = connections;
        this.credential = credential;
        this.unverified = unverified;
        this.sockets = sockets;
    }

    /** gRPC accepts custom handlers for connections only as part of the server's credentials. */
    public static ServerCredentials addTo(
            ServerCredentials server,
            ServiceCredential credential,
            UnverifiedConnectionLimiter unverified,
            Optional<SocketPort> sockets) {
        InternalProtocolNegotiator.ServerFactory negotiators = InternalNettyServerCredentials.toNegotiator(server);
        InternalProtocolNegotiator.ServerFactory verifying = executors ->
                new CredentialCheckingNegotiator(negotiators.newNegotiator(executors), credential, unverified, sockets);
        return InternalNettyServerCredentials.create(verifying);
    }

    @Override
    public AsciiString scheme() {
        return connections.scheme();
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        // Behind the check, so that only verified callers get its larger buffers.
        BulkTransferTuner.addTo(grpc);
        grpc.decoder()
                .frameListener(new CredentialCheckingFrameListener(
                        grpc.decoder().frameListener(), grpc, credential, unverified));
        ChannelHandler handshake = connections.newHandler(grpc);
        return new ChannelHandlerAdapter() {
            @Override
            public void handlerAdded(ChannelHandlerContext context) {
                unverified.add(context.channel());
                context.pipeline()
                        .replace(
                                this,
                                null,
                                sockets.map(port -> port.before(handshake)).orElse(handshake));
            }
        };
    }

    @Override
    public void close() {
        connections.close();
    }
}
