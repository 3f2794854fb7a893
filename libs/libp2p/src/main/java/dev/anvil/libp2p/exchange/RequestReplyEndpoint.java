package dev.anvil.libp2p.exchange;

import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.transport.Connection;
import dev.anvil.libp2p.wire.FrameDecoder;
import dev.anvil.libp2p.wire.FrameEncoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.quic.QuicStreamChannel;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A request-reply protocol between hosts. */
public final class RequestReplyEndpoint {
    /** Limits the concurrent requests of one connection. */
    private static final int MAX_STREAMS = 8;

    private final Host host;
    private final String protocol;
    private final int maxRequestBytes;
    private final int maxReplyBytes;

    /** @param maxBytes the maximum size of a request and of a reply */
    public RequestReplyEndpoint(Host host, String protocol, int maxBytes) {
        this(host, protocol, maxBytes, maxBytes);
    }

    public RequestReplyEndpoint(Host host, String protocol, int maxRequestBytes, int maxReplyBytes) {
        this.host = host;
        this.protocol = protocol;
        this.maxRequestBytes = maxRequestBytes;
        this.maxReplyBytes = maxReplyBytes;
    }

    /** Registers the handler for requests of other hosts. */
    public void serve(ExchangeHandler handler) {
        host.addStreamHandler(
                protocol,
                MAX_STREAMS,
                (connection, _, stream) -> stream.pipeline()
                        .addLast(
                                new FrameDecoder(maxRequestBytes),
                                new Responder(connection.peer(), handler, maxReplyBytes)));
    }

    /** Sends a request to a connected peer and waits for the reply. */
    public byte[] request(PeerId peer, byte[] request, Duration timeout)
            throws ExchangeException, InterruptedException {
        if (request.length > maxRequestBytes) {
            throw new IllegalArgumentException(
                    "The request has " + request.length + " bytes; the limit is " + maxRequestBytes);
        }
        Connection connection =
                host.connectionTo(peer).orElseThrow(() -> new ExchangeException(peer + " is not connected", null));
        ReplyReader reader = new ReplyReader();
        connection
                .openStream(List.of(protocol), (_, _, stream) -> {
                    stream.pipeline().addLast(new FrameDecoder(maxReplyBytes), reader);
                    stream.eventLoop()
                            .execute(() -> stream.writeAndFlush(FrameEncoder.of(stream.alloc(), request))
                                    .addListener(_ -> stream.shutdownOutput()));
                })
                .whenComplete((stream, failure) -> {
                    if (failure != null) {
                        reader.reply().completeExceptionally(failure);
                    } else {
                        reader.reply().whenComplete((_, _) -> stream.close());
                    }
                });
        try {
            return reader.reply()
                    .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .get();
        } catch (ExecutionException e) {
            String problem = e.getCause() instanceof TimeoutException ? "No reply in time" : "No reply";
            throw new ExchangeException(problem + " from " + peer + " to " + protocol, e.getCause());
        }
    }

    /** The requesting side of a stream: reads the reply. */
    private static final class ReplyReader extends SimpleChannelInboundHandler<ByteBuf> {
        private final CompletableFuture<byte[]> reply = new CompletableFuture<>();

        CompletableFuture<byte[]> reply() {
            return reply;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
            reply.complete(ByteBufUtil.getBytes(frame));
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                reply.completeExceptionally(new ClosedChannelException());
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            reply.completeExceptionally(new ClosedChannelException());
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            reply.completeExceptionally(cause);
        }
    }

    /** The responding side of a stream, which carries one request and one reply. */
    private static final class Responder extends SimpleChannelInboundHandler<ByteBuf> {
        private static final Logger log = LoggerFactory.getLogger(Responder.class);

        /** The stream is closed if the request has not arrived after this time. */
        private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

        private final PeerId peer;
        private final ExchangeHandler handler;
        private final int maxBytes;
        private boolean requestReceived;

        Responder(PeerId peer, ExchangeHandler handler, int maxBytes) {
            this.peer = peer;
            this.handler = handler;
            this.maxBytes = maxBytes;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            context.executor()
                    .schedule(
                            () -> {
                                if (!requestReceived) {
                                    context.close();
                                }
                            },
                            REQUEST_TIMEOUT.toMillis(),
                            TimeUnit.MILLISECONDS);
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
            if (requestReceived) {
                context.close();
                return;
            }
            requestReceived = true;
            byte[] request = ByteBufUtil.getBytes(frame);
            QuicStreamChannel stream = (QuicStreamChannel) context.channel();
            Thread.ofVirtual().name("libp2p-exchange").start(() -> respond(stream, request));
        }

        private void respond(QuicStreamChannel stream, byte[] request) {
            try {
                byte[] reply = handler.handle(peer, request);
                if (reply.length > maxBytes) {
                    throw new IllegalStateException(
                            "The reply has " + reply.length + " bytes; the limit is " + maxBytes);
                }
                stream.writeAndFlush(FrameEncoder.of(stream.alloc(), reply)).addListener(_ -> stream.close());
            } catch (RuntimeException e) {
                log.warn("Request from {} failed", peer, e);
                stream.close();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }

    /**
     * Answers requests. May block, since each request has a virtual thread of its own. If it throws, the peer gets no
     * reply.
     */
    @FunctionalInterface
    public interface ExchangeHandler {
        /**
         * An exception is logged with the id of the peer. Its message must not contain that id: a stranger can create
         * any number of ids, and the log suppresses only failures whose message repeats.
         */
        byte[] handle(PeerId peer, byte[] request);
    }
}
