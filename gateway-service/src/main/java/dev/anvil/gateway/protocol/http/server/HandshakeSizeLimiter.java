package dev.anvil.gateway.protocol.http.server;

import dev.anvil.runtime.port.UnverifiedConnectionLimiter;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;

/**
 * Closes a connection that sends too much before its TLS handshake is complete. While a handshake waits for one of the
 * {@link HandshakeThreads}, Netty continues to read, and keeps everything that arrives.
 */
final class HandshakeSizeLimiter extends ChannelInboundHandlerAdapter {
    /** Enough for the largest first message and the certificates of a node. */
    private static final int MAX_BYTES = 32 << 10;

    private long receivedBytes;

    static boolean isEstablished(Channel client) {
        SslHandler tls = client.pipeline().get(SslHandler.class);
        return tls != null && tls.handshakeFuture().isSuccess();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (isEstablished(context.channel())) {
            context.pipeline().remove(this);
            context.fireChannelRead(bytes);
        } else if (receivedBytes > MAX_BYTES) {
            bytes.release();
            UnverifiedConnectionLimiter.closeAtOnce(context.channel());
        } else {
            // One read may exceed the limit, because it can contain both the end of the handshake and a request.
            receivedBytes += bytes.readableBytes();
            context.fireChannelRead(bytes);
        }
    }
}
