package dev.anvil.standalone.node;

import dev.anvil.runtime.channel.BulkTransferTuner;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandler;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalServerChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.Optional;

/** Lets a gRPC server without a port serve connections that the gateway has accepted, on their own event loops. */
final class SharedPortListener {
    private static final DefaultEventLoop LOOP = new DefaultEventLoop(new DefaultThreadFactory("node-port", true)) {
        @Override
        public ChannelFuture register(Channel channel) {
            return channel.isRegistered() ? channel.newSucceededFuture() : super.register(channel);
        }
    };

    private final LocalServerChannel listener = new LocalServerChannel();

    NettyServerBuilder newServer() {
        return NettyServerBuilder.forAddress(LocalAddress.ANY)
                .channelFactory(() -> listener)
                .bossEventLoopGroup(LOOP)
                .workerEventLoopGroup(LOOP);
    }

    /** Runs on the event loop of the connection, which has the server's handlers afterwards, or is closed. */
    void accept(Channel connection) {
        ChannelHandlerContext acceptor = listener.pipeline().lastContext();
        if (acceptor == null || !listener.isActive()) {
            connection.close();
            return;
        }
        try {
            ((ChannelInboundHandler) acceptor.handler()).channelRead(acceptor, connection);
            Optional.ofNullable(connection.pipeline().get(GrpcHttp2ConnectionHandler.class))
                    .ifPresent(BulkTransferTuner::addTo);
        } catch (Exception e) {
            connection.close();
            throw new IllegalStateException("cannot serve the connection of another node", e);
        }
    }
}
