package dev.anvil.gateway.protocol.http.oneport;

import dev.anvil.gateway.protocol.http.ClientConnectionSettings;
import dev.anvil.gateway.security.admission.GrpcCallSizeLimits;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.netty.channel.ChannelHandler;
import io.netty.util.AsciiString;
import java.time.Duration;
import java.util.Optional;

/** Adds a {@link ProtocolDetector} to each connection that gRPC accepts. */
final class OnePortNegotiator implements ProtocolNegotiator {
    /** The shared port accepts more connections than it relays, because gRPC connections have smaller buffers. */
    private static final int CONNECTIONS_FACTOR = 4;

    /** Leaves half of Tomcat's connections to clients with HTTP/1.1. */
    private static final int HTTP2_REQUESTS_DIVISOR = 2;

    /** The objects of Netty and gRPC for a connection with full tables of compressed headers. */
    private static final int CONNECTION_BYTES = 16 << 10;

    private final ProtocolNegotiator plaintext = InternalProtocolNegotiators.serverPlaintext();
    private final TomcatConnectionFactory tomcatConnections;
    private final ConnectionRelay relay;
    private final Optional<NodeConnectionAcceptor> nodes;
    private final OnePortTls tls;
    private final Duration timeout;
    private final GrpcCallSizeLimits sizes;
    private final OnePortMemoryLimits memory;
    private final OnePortConnectionLimiter connections;
    private final SlowResponseAborter responses;
    private final Duration maxBlocked;

    OnePortNegotiator(
            TomcatConnectionFactory tomcatConnections,
            Optional<InterNodePort> nodePort,
            OnePortTls tls,
            ClientConnectionSettings connectionSettings,
            GrpcCallSizeLimits sizes,
            OnePortMemoryLimits memory) {
        this.tomcatConnections = tomcatConnections;
        this.memory = memory;
        this.responses = new SlowResponseAborter(
                connectionSettings.minRate(), memory.unreadResponses().maxBytes());
        memory.unreadResponses().countOutside(responses::totalBytes);
        // Half of the grace period, because a response can start to wait before its connection is blocked.
        this.maxBlocked = connectionSettings.minRate().grace().dividedBy(2);
        this.relay = new ConnectionRelay(
                client -> tomcatConnections.open(client, RelayHandler.ofResponses(client, responses)));
        this.nodes = nodePort.map(NodeConnectionAcceptor::new);
        this.tls = tls;
        this.timeout = connectionSettings.timeout();
        this.sizes = sizes;
        this.connections = new OnePortConnectionLimiter(
                Math.min(
                        CONNECTIONS_FACTOR * connectionSettings.maxConnections(),
                        memory.connections().maxItems(CONNECTION_BYTES)),
                connectionSettings.maxConnections() / HTTP2_REQUESTS_DIVISOR);
        memory.connections().countOutside(() -> (long) connections.size() * CONNECTION_BYTES);
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.of("http");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new ProtocolDetector(
                connections, connection -> http2Handler(grpc, connection), relay, nodes, tls, timeout);
    }

    private ChannelHandler http2Handler(
            GrpcHttp2ConnectionHandler grpc, OnePortConnectionLimiter.Connection connection) {
        grpc.connection()
                .remote()
                .flowController(new UnsentDataFlowController(grpc, responses, maxBlocked, System::nanoTime));
        Http2FrameRouter.install(grpc, tomcatConnections, sizes, connection, memory, timeout);
        return plaintext.newHandler(grpc);
    }

    @Override
    public void close() {
        plaintext.close();
    }
}
