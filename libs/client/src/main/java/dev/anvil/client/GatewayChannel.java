package dev.anvil.client;

import dev.anvil.model.crypto.SlicingGcmProvider;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC channel with a thread of its own, which ends with the channel. The shared threads of gRPC would continue, and
 * the exit of a JVM waits 0.3 s for threads that wait for a socket.
 */
final class GatewayChannel implements AutoCloseable {
    private static final int MAX_MESSAGE_BYTES = 16 << 20;
    private static final int FLOW_WINDOW_BYTES = 4 << 20;
    private static final long CLOSE_TIMEOUT_SECONDS = 2;

    private final EventLoopGroup eventLoop = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("anvil-client", true), NioIoHandler.newFactory());
    private final ManagedChannel channel;

    GatewayChannel(String host, int port, ChannelCredentials transport, @Nullable String userAgent) {
        if (!(transport instanceof InsecureChannelCredentials)) {
            SlicingGcmProvider.install();
        }
        this.channel = NettyChannelBuilder.forAddress(host, port, transport)
                .eventLoopGroup(eventLoop)
                .channelType(NioSocketChannel.class)
                .userAgent(userAgent)
                .flowControlWindow(FLOW_WINDOW_BYTES)
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .build();
    }

    Channel channel() {
        return channel;
    }

    /** Lets running calls end for a moment, and then cancels them. */
    @Override
    public void close() {
        channel.shutdown();
        try {
            if (!channel.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                channel.shutdownNow().awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException _) {
            channel.shutdownNow();
            Thread.currentThread().interrupt();
        } finally {
            var _ = eventLoop.shutdownGracefully(0, CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
    }
}
