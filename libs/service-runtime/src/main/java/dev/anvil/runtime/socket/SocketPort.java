package dev.anvil.runtime.socket;

import dev.anvil.runtime.tls.ClusterTls;
import io.grpc.netty.NettyServerBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Lets the port of a gRPC server accept {@link ClusterSocket}s as well.
 *
 * @param acceptor is empty until the service that serves them has started
 * @param tls that of the port
 */
public record SocketPort(Supplier<Optional<SocketAcceptor>> acceptor, Optional<ClusterTls> tls) {
    /** Like the default event loops of gRPC, these belong to the process. A thread starts with its first socket. */
    private static final class Loops {
        static final EventLoopGroup GROUP = new MultiThreadIoEventLoopGroup(
                new DefaultThreadFactory("service-port", true), NioIoHandler.newFactory());
    }

    /** Replaces Netty's native transport, whose sockets Java cannot use. */
    public static NettyServerBuilder useDetachableChannels(NettyServerBuilder server) {
        return server.channelFactory(DetachableChannel.Listener::new)
                .bossEventLoopGroup(Loops.GROUP)
                .workerEventLoopGroup(Loops.GROUP)
                .withChildOption(ChannelOption.SO_KEEPALIVE, true);
    }

    /** Detaches a connection that has asked for it, or closes it if there is no acceptor. */
    public void detach(Channel connection) {
        Optional<SocketAcceptor> current = acceptor.get();
        if (current.isPresent() && connection instanceof DetachableChannel detachable) {
            detachable.detach(current.get(), tls);
        } else {
            var _ = connection.pipeline().firstContext().close();
        }
    }

    /** Returns a handler that reads the first bytes, and then detaches the connection or becomes gRPC's handler. */
    public ChannelHandler before(ChannelHandler grpc) {
        return new ChannelInboundHandlerAdapter() {
            // Without TLS, gRPC would answer these events with its first frame.
            private final List<Object> missedEvents = new ArrayList<>();

            private ByteBuf received = Unpooled.EMPTY_BUFFER;

            @Override
            public void userEventTriggered(ChannelHandlerContext context, Object event) {
                missedEvents.add(event);
            }

            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                received = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), received, (ByteBuf) message);
                if (received.readableBytes() < Integer.BYTES) {
                    return;
                }
                if (DetachableChannel.asksForDetaching(received)) {
                    detach(context.channel());
                    return;
                }
                ByteBuf first = received;
                received = Unpooled.EMPTY_BUFFER;
                ChannelPipeline pipeline = context.pipeline().replace(this, null, grpc);
                missedEvents.forEach(pipeline::fireUserEventTriggered);
                pipeline.fireChannelRead(first);
            }

            @Override
            public void handlerRemoved(ChannelHandlerContext context) {
                received.release();
            }
        };
    }
}
