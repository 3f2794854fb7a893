package dev.anvil.gateway.protocol.http.server;

import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.netty.channel.ChannelHandler;
import io.netty.util.AsciiString;
import java.util.Optional;

/** Adds a {@link ProtocolDetector} to each connection that gRPC accepts. */
final class SharedPortNegotiator implements ProtocolNegotiator {
    private final ProtocolNegotiator plaintext = InternalProtocolNegotiators.serverPlaintext();
    private final HttpServer server;
    private final Optional<NodeConnectionAcceptor> nodes;
    private final Http2FrameRouter.GrpcLimits calls;

    SharedPortNegotiator(HttpServer server, Optional<InterNodePort> nodePort, Http2FrameRouter.GrpcLimits calls) {
        this.server = server;
        this.nodes = nodePort.map(NodeConnectionAcceptor::new);
        this.calls = calls;
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.of("http");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return ProtocolDetector.ofSharedPort(server, nodes, client -> {
            var _ = server.serveHttp2(client, grpc, Optional.of(calls));
            return plaintext.newHandler(grpc);
        });
    }

    @Override
    public void close() {
        plaintext.close();
    }
}
