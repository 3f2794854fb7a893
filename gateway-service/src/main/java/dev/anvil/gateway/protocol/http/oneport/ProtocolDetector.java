package dev.anvil.gateway.protocol.http.oneport;

import dev.anvil.runtime.tls.ClusterTls;
import io.grpc.Grpc;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInboundInvoker;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Inspects the first four bytes of a connection: HTTP/2 starts with {@code PRI }, and no HTTP/1.1 request does. Other
 * nodes start with TLS; if clients do too, the server name tells them apart, and the decrypted bytes of clients are
 * inspected again. Closes connections that remain silent for too long.
 */
final class ProtocolDetector extends ChannelInboundHandlerAdapter {
    private static final int PREFIX_BYTES = 4;
    /** The ASCII codes of {@code PRI }. */
    private static final int HTTP2_PREFIX = 0x50524920;
    /** The type of the first TLS record. */
    private static final int TLS_HANDSHAKE = 0x16;

    private final OnePortConnectionLimiter connections;
    private final Function<OnePortConnectionLimiter.Connection, ChannelHandler> http2Handlers;
    private final ConnectionRelay relay;
    private final Optional<NodeConnectionAcceptor> nodes;
    private final OnePortTls tls;
    private final Duration timeout;
    /** Events for gRPC's handler, which is added later. */
    private final List<Object> missedEvents = new ArrayList<>();

    private ByteBuf received = Unpooled.EMPTY_BUFFER;
    private boolean encrypted;
    private boolean detected;
    private @Nullable Future<?> timeoutTask;
    private OnePortConnectionLimiter.@Nullable Connection connection;

    ProtocolDetector(
            OnePortConnectionLimiter connections,
            Function<OnePortConnectionLimiter.Connection, ChannelHandler> http2Handlers,
            ConnectionRelay relay,
            Optional<NodeConnectionAcceptor> nodes,
            OnePortTls tls,
            Duration timeout) {
        this.connections = connections;
        this.http2Handlers = http2Handlers;
        this.relay = relay;
        this.nodes = nodes;
        this.tls = tls;
        this.timeout = timeout;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        connection = connections.add(context.channel());
        timeoutTask = context.executor().schedule((Runnable) context::close, timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (timeoutTask != null) {
            timeoutTask.cancel(false);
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
        received = Unpooled.wrappedBuffer(received, (ByteBuf) message);
        if (detected || received.readableBytes() < PREFIX_BYTES) {
            return;
        }
        OnePortConnectionLimiter.Connection accepted = Objects.requireNonNull(connection);
        boolean startsTls = !encrypted && received.getByte(received.readerIndex()) == TLS_HANDSHAKE;
        if (startsTls && (tls.isEnabled() || nodes.isPresent())) {
            startTls(context, accepted);
            return;
        }
        detected = true;
        if (!encrypted && !tls.allowsPlaintext(context.channel())) {
            context.close();
        } else if (received.getInt(received.readerIndex()) == HTTP2_PREFIX) {
            startHttp2(context, http2Handlers.apply(accepted));
        } else {
            accepted.markBusy();
            relay.start(context.channel(), this);
        }
    }

    /** From now on this handler receives decrypted data. */
    private void startTls(ChannelHandlerContext context, OnePortConnectionLimiter.Connection accepted) {
        encrypted = true;
        ByteBuf hello = takeReceived();
        ChannelHandler handler = tls.isEnabled()
                ? new TlsSelector(name -> nodes.isPresent() && name.equals(ClusterTls.NAME)
                        ? nodeHandler(context, accepted)
                        : tls.newHandler(context.channel()))
                : nodeHandler(context, accepted);
        context.pipeline().addBefore(context.name(), "handshake-size", new HandshakeSizeLimiter());
        context.pipeline().addBefore(context.name(), "tls", handler);
        context.pipeline().fireChannelRead(hello);
        context.pipeline().fireChannelReadComplete();
    }

    /** This handler keeps the data of another node until its handshake is complete. */
    private SslHandler nodeHandler(ChannelHandlerContext context, OnePortConnectionLimiter.Connection accepted) {
        detected = true;
        NodeConnectionAcceptor otherNodes = nodes.orElseThrow();
        return otherNodes.newHandler(context.alloc(), context.channel(), () -> {
            accepted.markBusy();
            otherNodes.handOver(context.channel(), takeReceived());
        });
    }

    private void startHttp2(ChannelHandlerContext context, ChannelHandler http2) {
        ChannelPipeline pipeline = context.pipeline();
        pipeline.replace(this, "grpc-negotiation", http2);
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
    ByteBuf takeReceived() {
        ByteBuf bytes = received;
        received = Unpooled.EMPTY_BUFFER;
        return bytes;
    }
}
