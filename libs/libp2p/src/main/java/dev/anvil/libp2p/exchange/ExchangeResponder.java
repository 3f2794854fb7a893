package dev.anvil.libp2p.exchange;

import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.wire.FrameEncoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.quic.QuicStreamChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The responding side of a stream, which carries one request and one reply. */
final class ExchangeResponder extends SimpleChannelInboundHandler<ByteBuf> {
    private static final Logger log = LoggerFactory.getLogger(ExchangeResponder.class);

    /** The stream is closed if the request has not arrived after this time. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    private final PeerId peer;
    private final ExchangeHandler handler;
    private final int maxBytes;
    private boolean requestReceived;

    ExchangeResponder(PeerId peer, ExchangeHandler handler, int maxBytes) {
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
                throw new IllegalStateException("The reply has " + reply.length + " bytes; the limit is " + maxBytes);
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
