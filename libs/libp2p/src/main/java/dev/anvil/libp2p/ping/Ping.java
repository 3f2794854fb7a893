package dev.anvil.libp2p.ping;

import dev.anvil.libp2p.transport.Connection;
import dev.anvil.libp2p.transport.ProtocolRegistry;
import dev.anvil.libp2p.wire.MalformedWireException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.quic.QuicStreamChannel;
import java.nio.channels.ClosedChannelException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Both sides of the ping protocol. */
public final class Ping {
    public static final String PROTOCOL = "/ipfs/ping/1.0.0";

    static final int PAYLOAD_BYTES = 32;

    /** The specification demands one or two streams; another one may be closing. */
    private static final int MAX_STREAMS = 4;

    private static final SecureRandom RANDOM = new SecureRandom();

    private Ping() {}

    public static void register(ProtocolRegistry protocols) {
        protocols.add(PROTOCOL, MAX_STREAMS, (_, _, stream) -> stream.pipeline().addLast(new Echo()));
    }

    /** Measures the round-trip time. The future fails after the timeout. */
    public static CompletableFuture<Duration> send(Connection connection, Duration timeout) {
        byte[] payload = new byte[PAYLOAD_BYTES];
        RANDOM.nextBytes(payload);
        Probe probe = new Probe(payload);
        CompletableFuture<Duration> time = probe.time();
        connection
                .openStream(
                        List.of(PROTOCOL), (_, _, stream) -> stream.pipeline().addLast(probe))
                .whenComplete((stream, failure) -> {
                    if (failure != null) {
                        time.completeExceptionally(failure);
                    } else {
                        time.whenComplete((_, _) -> stream.close());
                    }
                });
        return time.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Sends received bytes back, and stops reading while the peer does not read them. */
    private static final class Echo extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            context.channel().config().setAutoRead(false);
            context.writeAndFlush(bytes).addListener(written -> {
                if (written.isSuccess()) {
                    context.channel().config().setAutoRead(true);
                } else {
                    context.close();
                }
            });
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                ((QuicStreamChannel) context.channel()).shutdownOutput();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }

    /** Sends a payload once the protocol is negotiated and waits for the same bytes. */
    private static final class Probe extends ByteToMessageDecoder {
        private final byte[] payload;
        private final CompletableFuture<Duration> time = new CompletableFuture<>();
        private long sentAtNanos;

        Probe(byte[] payload) {
            this.payload = payload;
        }

        CompletableFuture<Duration> time() {
            return time;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            sentAtNanos = System.nanoTime();
            context.executor().execute(() -> context.writeAndFlush(Unpooled.wrappedBuffer(payload)));
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (in.readableBytes() < payload.length) {
                return;
            }
            byte[] echo = ByteBufUtil.getBytes(in.readSlice(payload.length));
            if (!Arrays.equals(payload, echo)) {
                throw new MalformedWireException("the echo of a ping differs from the ping");
            }
            time.complete(Duration.ofNanos(System.nanoTime() - sentAtNanos));
            ((QuicStreamChannel) context.channel()).shutdownOutput();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) throws Exception {
            time.completeExceptionally(new ClosedChannelException());
            super.channelInactive(context);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            time.completeExceptionally(cause);
            context.close();
        }
    }
}
