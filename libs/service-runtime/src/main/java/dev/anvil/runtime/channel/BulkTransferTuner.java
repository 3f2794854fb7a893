package dev.anvil.runtime.channel;

import io.grpc.ChannelCredentials;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalNettyChannelCredentials;
import io.grpc.netty.InternalProtocolNegotiator.ClientFactory;
import io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;

/** Fits a connection between services to messages of the size of a unit, at its first call (ADR 78). */
public final class BulkTransferTuner extends Http2FrameListenerDecorator {
    /** Netty writes 64 KiB at a time by default, so a unit would need many system calls and wake-ups. */
    private static final int MAX_WRITE_BYTES = 512 << 10;

    /**
     * gRPC gives a connection the window of one stream, so all reads of a drive would share that much for a round trip.
     * A larger one costs no memory, because the windows of the streams limit what is buffered.
     */
    private static final int CONNECTION_WINDOW_BYTES = 32 << 20;

    private final GrpcHttp2ConnectionHandler grpc;
    private boolean tuned;

    private BulkTransferTuner(GrpcHttp2ConnectionHandler grpc) {
        super(grpc.decoder().frameListener());
        this.grpc = grpc;
    }

    public static void addTo(GrpcHttp2ConnectionHandler grpc) {
        grpc.decoder().frameListener(new BulkTransferTuner(grpc));
    }

    /** gRPC lets only the credentials of a channel see its connections. */
    static ChannelCredentials addTo(ChannelCredentials credentials) {
        ClientFactory negotiators = InternalNettyChannelCredentials.toNegotiator(credentials);
        return InternalNettyChannelCredentials.create(new ClientFactory() {
            @Override
            public ProtocolNegotiator newNegotiator() {
                return new Negotiator(negotiators.newNegotiator());
            }

            @Override
            public int getDefaultPort() {
                return negotiators.getDefaultPort();
            }
        });
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int id,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean last)
            throws Http2Exception {
        super.onHeadersRead(context, id, headers, dependency, weight, exclusive, padding, last);
        if (!tuned) {
            tuned = true;
            context.channel().config().setWriteBufferHighWaterMark(MAX_WRITE_BYTES);
            grpc.decoder()
                    .flowController()
                    .incrementWindowSize(grpc.connection().connectionStream(), CONNECTION_WINDOW_BYTES);
        }
    }

    private record Negotiator(ProtocolNegotiator connections) implements ProtocolNegotiator {
        @Override
        public AsciiString scheme() {
            return connections.scheme();
        }

        @Override
        public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
            addTo(grpc);
            return connections.newHandler(grpc);
        }

        @Override
        public void close() {
            connections.close();
        }
    }
}
