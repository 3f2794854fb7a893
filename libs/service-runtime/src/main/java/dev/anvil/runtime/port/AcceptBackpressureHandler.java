package dev.anvil.runtime.port;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AttributeKey;

/**
 * Stops accepting connections while the event loops have not registered the earlier ones. The limits for connections
 * apply only after that, so a flood could otherwise occupy any number of file descriptors.
 */
public final class AcceptBackpressureHandler extends ChannelInboundHandlerAdapter {
    private static final int MAX_UNREGISTERED = 32;

    private static final AttributeKey<Boolean> INSTALLED =
            AttributeKey.valueOf(AcceptBackpressureHandler.class.getName());

    /** Used by the event loop of the listening socket. */
    private int unregistered;

    private AcceptBackpressureHandler() {}

    /** Adds the handler to the listening socket of a connection, to which gRPC gives no other access. */
    public static void addToServerOf(Channel connection) {
        Channel server = connection.parent();
        if (server != null && server.attr(INSTALLED).setIfAbsent(true) == null) {
            server.pipeline().addFirst(new AcceptBackpressureHandler());
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        // The next handler gives the connection to an event loop, which executes its tasks in order.
        context.fireChannelRead(accepted);
        if (++unregistered == MAX_UNREGISTERED) {
            context.channel().config().setAutoRead(false);
        }
        ((Channel) accepted)
                .eventLoop()
                .execute(() -> context.executor().execute(() -> {
                    if (unregistered-- == MAX_UNREGISTERED) {
                        context.channel().config().setAutoRead(true);
                    }
                }));
    }
}
