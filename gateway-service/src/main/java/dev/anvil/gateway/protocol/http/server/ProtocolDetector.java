package dev.anvil.gateway.protocol.http.server;

import dev.anvil.runtime.socket.DetachableChannel;
import dev.anvil.runtime.tls.ClusterTls;
import io.grpc.Grpc;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInboundInvoker;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Inspects the first four bytes of a connection: HTTP/2 starts with {@code PRI }, and no HTTP/1.1 request does. Other
 * nodes start with TLS; if clients do too, the server name tells them apart, and the decrypted bytes of clients are
 * inspected again. The sockets for long shards have four bytes of their own.
 */
final class ProtocolDetector extends ChannelInboundHandlerAdapter {
    private static final int PREFIX_BYTES = 4;
    /** The ASCII codes of {@code PRI }. */
    private static final int HTTP2_PREFIX = 0x50524920;
    /** The type of the first TLS record. */
    private static final int TLS_HANDSHAKE = 0x16;

    /** The state of a TLS handshake, or the buffer with the first bytes. */
    private static final int UNFINISHED_BYTES = 32 << 10;

    private final HttpServer server;
    private final boolean sharedPort;
    private final Optional<NodeConnectionAcceptor> nodes;
    private final Function<Channel, ChannelHandler> http2Handlers;
    /** Events for gRPC's handler, which is added later. */
    private final List<Object> missedEvents = new ArrayList<>();

    private ByteBuf received = Unpooled.EMPTY_BUFFER;
    private boolean encrypted;
    private boolean detected;
    private ClientConnections.@Nullable Connection connection;
    private @Nullable ClientBuffers buffers;

    private ProtocolDetector(
            HttpServer server,
            boolean sharedPort,
            Optional<NodeConnectionAcceptor> nodes,
            Function<Channel, ChannelHandler> http2Handlers) {
        this.server = server;
        this.sharedPort = sharedPort;
        this.nodes = nodes;
        this.http2Handlers = http2Handlers;
    }

    static ProtocolDetector ofS3Port(HttpServer server, Function<Channel, ChannelHandler> http2Handlers) {
        return new ProtocolDetector(server, false, Optional.empty(), http2Handlers);
    }

    static ProtocolDetector ofSharedPort(
            HttpServer server,
            Optional<NodeConnectionAcceptor> nodes,
            Function<Channel, ChannelHandler> http2Handlers) {
        return new ProtocolDetector(server, true, nodes, http2Handlers);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        connection = server.connections().add(context.channel());
        buffers = new ClientBuffers(context.channel());
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        Http1Connection.closeAfter(context.channel(), cause);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        ClientTls.Handler tls = context.pipeline().get(ClientTls.Handler.class);
        long held = (long) received.capacity() + (tls == null ? 0 : tls.heldBytes());
        if (held == 0 && (!encrypted || HandshakeSizeLimiter.isEstablished(context.channel()))) {
            Objects.requireNonNull(connection).set(ClientConnections.State.NEW, 0);
        } else {
            Objects.requireNonNull(connection).set(ClientConnections.State.UNFINISHED, UNFINISHED_BYTES + held);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        received.release();
        received = Unpooled.EMPTY_BUFFER;
        context.fireChannelInactive();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        missedEvents.add(event);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        received = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), received, (ByteBuf) message);
        if (detected || received.readableBytes() < PREFIX_BYTES) {
            return;
        }
        if (!encrypted && nodes.isPresent() && DetachableChannel.asksForDetaching(received)) {
            detected = true;
            nodes.get().detach(context.channel());
            return;
        }
        ClientTls tls = server.tls();
        boolean startsTls = !encrypted && received.getByte(received.readerIndex()) == TLS_HANDSHAKE;
        if (startsTls && (tls.isEnabled() || nodes.isPresent())) {
            startTls(context);
            return;
        }
        detected = true;
        boolean permitted = encrypted || !tls.isEnabled() || (sharedPort && tls.allowsPlaintext(context.channel()));
        if (permitted && received.getInt(received.readerIndex()) == HTTP2_PREFIX) {
            FrameCounter frames = new FrameCounter();
            Objects.requireNonNull(buffers).useShortTurns(frames);
            context.pipeline().addBefore(context.name(), "frame-counter", frames);
            Objects.requireNonNull(connection).switchToHttp2();
            context.pipeline().addBefore(context.name(), "unsent-frames", new UnsentFrames(connection));
            startHttp2(context, http2Handlers.apply(context.channel()));
        } else if (server.connections().isStopping()) {
            ClientConnections.closeNow(context.channel());
        } else {
            startHttp1(context, permitted);
        }
    }

    /** From now on this handler receives decrypted data. */
    private void startTls(ChannelHandlerContext context) {
        encrypted = true;
        ByteBuf hello = takeReceived();
        ChannelHandler handler;
        if (nodes.isEmpty()) {
            handler = server.tls().newHandler(context.channel());
        } else if (server.tls().isEnabled()) {
            handler = new TlsSelector(name -> name.equals(ClusterTls.NAME)
                    ? nodeHandler(context)
                    : server.tls().newHandler(context.channel()));
        } else {
            handler = nodeHandler(context);
        }
        context.pipeline().addBefore(context.name(), "handshake-size", new HandshakeSizeLimiter());
        context.pipeline().addBefore(context.name(), "tls", handler);
        context.pipeline().fireChannelRead(hello);
        context.pipeline().fireChannelReadComplete();
    }

    /** This handler keeps the data of another node until its handshake is complete. */
    private SslHandler nodeHandler(ChannelHandlerContext context) {
        detected = true;
        // BoringSSL needs direct buffers, and only a few of these handshakes run at a time.
        Objects.requireNonNull(buffers).useDefaults();
        NodeConnectionAcceptor otherNodes = nodes.orElseThrow();
        return otherNodes.newHandler(context.alloc(), context.channel(), () -> {
            Objects.requireNonNull(connection).leave();
            otherNodes.handOver(context.channel(), takeReceived());
        });
    }

    private void startHttp1(ChannelHandlerContext context, boolean permitted) {
        ChannelPipeline pipeline = context.pipeline();
        // On the shared port, gRPC has added a handler that holds back all writes.
        while (pipeline.lastContext() != context) {
            pipeline.removeLast();
        }
        Http1Connection http1 = new Http1Connection(
                server, context.channel(), Objects.requireNonNull(connection), Objects.requireNonNull(buffers));
        if (!permitted) {
            http1.refuseWith(RequestHead.malformed("This port requires TLS. Please use https:// in the URL."));
        }
        pipeline.addLast("http1", http1);
        context.fireChannelRead(takeReceived());
        pipeline.remove(this);
    }

    private void startHttp2(ChannelHandlerContext context, ChannelHandler http2) {
        ChannelPipeline pipeline = context.pipeline();
        pipeline.replace(this, "http2", http2);
        // Behind the TLS handler, if there is one, because the received data is already decrypted.
        @Nullable ChannelHandlerContext tlsHandler = pipeline.context(SslHandler.class);
        ChannelInboundInvoker from = tlsHandler == null ? pipeline : tlsHandler;
        missedEvents.forEach(
                event -> from.fireUserEventTriggered(tlsHandler == null ? event : withTlsSession(event, tlsHandler)));
        from.fireChannelRead(takeReceived());
    }

    /**
     * Tells gRPC that the connection uses TLS, because policies can require it. gRPC does not notice this itself,
     * since it receives decrypted data.
     */
    private static Object withTlsSession(Object event, ChannelHandlerContext tlsHandler) {
        if (!(event instanceof ProtocolNegotiationEvent negotiation)) {
            return event;
        }
        SSLSession session = ((SslHandler) tlsHandler.handler()).engine().getSession();
        return InternalProtocolNegotiationEvent.withAttributes(
                negotiation,
                InternalProtocolNegotiationEvent.getAttributes(negotiation).toBuilder()
                        .set(Grpc.TRANSPORT_ATTR_SSL_SESSION, session)
                        .build());
    }

    /** Returns all received bytes and passes their ownership to the caller. */
    private ByteBuf takeReceived() {
        ByteBuf bytes = received;
        received = Unpooled.EMPTY_BUFFER;
        return bytes;
    }
}
