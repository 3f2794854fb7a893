package dev.anvil.gateway.protocol.http.oneport;

import dev.anvil.gateway.protocol.http.RelayHeader;
import dev.anvil.runtime.memory.MemoryAccount;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ReflectiveChannelFactory;
import io.netty.channel.WriteBufferWaterMark;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.function.Supplier;

/** Opens connections to Tomcat for clients of the shared port, each of which begins with a {@link RelayHeader}. */
final class TomcatConnectionFactory {
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    /** Enough for loopback. The system would otherwise keep megabytes for each slow client. */
    private static final int SOCKET_BYTES = 208 << 10;
    /** The amounts of buffered data at which a side continues and stops reading. */
    private static final WriteBufferWaterMark WATER_MARKS = new WriteBufferWaterMark(64 * 1024, 256 * 1024);

    private final Supplier<? extends SocketAddress> tomcatAddress;
    private final MemoryAccount unsentRequests;

    TomcatConnectionFactory(Supplier<? extends SocketAddress> tomcatAddress, MemoryAccount unsentRequests) {
        this.tomcatAddress = tomcatAddress;
        this.unsentRequests = unsentRequests;
    }

    /** The request data that waits for Tomcat, of all HTTP/2 connections together. */
    MemoryAccount unsentRequests() {
        return unsentRequests;
    }

    /** Connects to Tomcat, without reading from the new connection yet. */
    ChannelFuture open(Channel client, ChannelHandler... handlers) {
        RelayHeader header = new RelayHeader(
                ((InetSocketAddress) client.remoteAddress()).getAddress(),
                ((InetSocketAddress) client.localAddress()).getPort());
        return new Bootstrap()
                // Both sides use the same event loop, so their handlers never run concurrently.
                .group(client.eventLoop())
                .channelFactory(new ReflectiveChannelFactory<>(client.getClass()))
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_RCVBUF, SOCKET_BYTES)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .option(ChannelOption.RECVBUF_ALLOCATOR, receiveBufferAllocator())
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARKS)
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel created) {
                        // The header is sent with the first request.
                        created.write(Unpooled.wrappedBuffer(header.encode()));
                        created.pipeline().addLast(handlers);
                    }
                })
                .connect(tomcatAddress.get());
    }

    static AdaptiveRecvByteBufAllocator receiveBufferAllocator() {
        // Starts small, because a short response occupies the whole buffer until the client has read it.
        // The account of unread responses has room for the largest buffer of every running and parked download.
        return new AdaptiveRecvByteBufAllocator(4 * 1024, 16 * 1024, 128 * 1024);
    }
}
