package dev.anvil.runtime.port;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AttributeKey;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Stops accepting connections while the event loops have not registered the earlier ones. The limits for connections
 * apply only after that, so a flood could otherwise occupy any number of file descriptors.
 */
public final class AcceptBackpressureHandler extends ChannelInboundHandlerAdapter {
    private static final int MAX_UNREGISTERED = 32;

    private static final long PAUSE_CHECK_MILLIS = 5;
    private static final AttributeKey<Boolean> INSTALLED =
            AttributeKey.valueOf(AcceptBackpressureHandler.class.getName());

    /** Used by the event loop of the listening socket. */
    private int unregistered;

    private boolean paused;

    private AcceptBackpressureHandler() {}

    /** Adds the handler to the listening socket of a connection, to which gRPC gives no other access. */
    public static void addToServerOf(Channel connection) {
        Channel server = connection.parent();
        if (server != null && server.attr(INSTALLED).setIfAbsent(true) == null) {
            server.pipeline().addFirst(new AcceptBackpressureHandler());
        }
    }

    /** Leaves new connections in the backlog of the listening socket while the condition holds. */
    public static void pauseServerOf(Channel connection, BooleanSupplier full) {
        Channel server = connection.parent();
        server.eventLoop().execute(() -> {
            AcceptBackpressureHandler handler = server.pipeline().get(AcceptBackpressureHandler.class);
            if (handler != null && !handler.paused) {
                handler.pauseWhile(server, full);
            }
        });
    }

    private void pauseWhile(Channel server, BooleanSupplier full) {
        paused = server.isOpen() && full.getAsBoolean();
        update(server);
        if (paused) {
            var _ = server.eventLoop()
                    .schedule(() -> pauseWhile(server, full), PAUSE_CHECK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void update(Channel server) {
        server.config().setAutoRead(unregistered < MAX_UNREGISTERED && !paused);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        // The next handler gives the connection to an event loop, which executes its tasks in order.
        context.fireChannelRead(accepted);
        unregistered++;
        update(context.channel());
        ((Channel) accepted)
                .eventLoop()
                .execute(() -> context.executor().execute(() -> {
                    unregistered--;
                    update(context.channel());
                }));
    }
}
