package dev.anvil.libp2p.exchange;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.CompletableFuture;

/** The requesting side of a stream: reads the reply. */
final class ExchangeReplyReader extends SimpleChannelInboundHandler<ByteBuf> {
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
