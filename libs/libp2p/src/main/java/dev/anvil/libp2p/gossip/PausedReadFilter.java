package dev.anvil.libp2p.gossip;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;

/**
 * Keeps a paused stream paused. Netty's decoders go on reading until a frame is complete, so a peer that is not
 * admitted could otherwise occupy the memory of the largest frame on each of its streams.
 */
final class PausedReadFilter extends ChannelOutboundHandlerAdapter {
    @Override
    public void read(ChannelHandlerContext context) {
        if (context.channel().config().isAutoRead()) {
            context.read();
        }
    }
}
