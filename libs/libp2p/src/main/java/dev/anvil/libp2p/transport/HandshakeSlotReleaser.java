package dev.anvil.libp2p.transport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetAddress;

/** Releases the handshake slot when the handshake succeeds or fails. */
final class HandshakeSlotReleaser extends ChannelInboundHandlerAdapter {
    private final InboundConnectionLimiter slots;
    private final InetAddress address;
    private boolean released;

    HandshakeSlotReleaser(InboundConnectionLimiter slots, InetAddress address) {
        this.address = address;
        this.slots = slots;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        release();
        context.fireChannelActive();
    }

    void release() {
        if (!released) {
            released = true;
            slots.handshakeOver(address);
        }
    }
}
