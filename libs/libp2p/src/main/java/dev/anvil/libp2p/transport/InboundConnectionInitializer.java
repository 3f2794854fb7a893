package dev.anvil.libp2p.transport;

import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.quic.QuicChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Initializes an inbound connection, which needs a free permit before its handshake continues. */
@Sharable
final class InboundConnectionInitializer extends ChannelInitializer<QuicChannel> {
    private static final Logger log = LoggerFactory.getLogger(InboundConnectionInitializer.class);

    private final InboundConnectionLimiter limiter;
    private final Supplier<ConnectionLifecycleHandler> lifecycle;

    InboundConnectionInitializer(InboundConnectionLimiter limiter, Supplier<ConnectionLifecycleHandler> lifecycle) {
        this.limiter = limiter;
        this.lifecycle = lifecycle;
    }

    @Override
    protected void initChannel(QuicChannel channel) {
        InetAddress address = ((InetSocketAddress) channel.remoteSocketAddress()).getAddress();
        if (!limiter.tryAccept(address)) {
            log.debug("Connection limit reached; rejected a connection from {}", address);
            channel.close();
            return;
        }
        HandshakePermit permit = new HandshakePermit(limiter, address);
        channel.closeFuture().addListener(closed -> {
            permit.release();
            limiter.closed(address);
        });
        channel.pipeline().addLast(permit, lifecycle.get());
    }

    /** Releases the handshake permit when the handshake succeeds or fails. */
    private static final class HandshakePermit extends ChannelInboundHandlerAdapter {
        private final InboundConnectionLimiter limiter;
        private final InetAddress address;
        private boolean released;

        HandshakePermit(InboundConnectionLimiter limiter, InetAddress address) {
            this.address = address;
            this.limiter = limiter;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            release();
            context.fireChannelActive();
        }

        void release() {
            if (!released) {
                released = true;
                limiter.handshakeOver(address);
            }
        }
    }
}
