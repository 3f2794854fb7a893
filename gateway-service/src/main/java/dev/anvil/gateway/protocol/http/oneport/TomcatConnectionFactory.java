package dev.anvil.gateway.protocol.http.oneport;

import dev.anvil.gateway.protocol.http.ClientAddressResolver;
import dev.anvil.runtime.memory.MemoryAccount;
import io.netty.bootstrap.Bootstrap;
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

/** Opens connections to Tomcat for clients of the shared port, and registers the clients' addresses. */
final class TomcatConnectionFactory {
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

    /** Enough for loopback. The system would otherwise keep megabytes for each slow client. */
    private static final int SOCKET_BYTES = 208 << 10;
    /** The amounts of buffered data at which a side continues and stops reading. */
    private static final WriteBufferWaterMark WATER_MARKS = new WriteBufferWaterMark(64 * 1024, 256 * 1024);

    private final Supplier<? extends SocketAddress> tomcatAddress;
    private final ClientAddressResolver clients;
    private final MemoryAccount unsentRequests;

    TomcatConnectionFactory(
            Supplier<? extends SocketAddress> tomcatAddress,
            ClientAddressResolver clients,
            MemoryAccount unsentRequests) {
        this.tomcatAddress = tomcatAddress;
        this.clients = clients;
        this.unsentRequests = unsentRequests;
    }

    /** The request data that waits for Tomcat, of all HTTP/2 connections together. */
    MemoryAccount unsentRequests() {
        return unsentRequests;
    }

    /** Connects to Tomcat, without reading from the new connection yet. */
    ChannelFuture open(Channel client, ChannelHandler... handlers) {
        ChannelFuture connecting = connect(client, tomcatAddress.get(), handlers);
        connecting.addListener(connected -> {
            if (connected.isSuccess()
                    && client.remoteAddress() instanceof InetSocketAddress address
                    && client.localAddress() instanceof InetSocketAddress local) {
                registerClient(connecting.channel(), address, local.getPort());
            }
        });
        return connecting;
    }

    /** Connects to a server of this process, without reading from the new connection yet. */
    static ChannelFuture connect(Channel client, SocketAddress server, ChannelHandler... handlers) {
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
                        created.pipeline().addLast(handlers);
                    }
                })
                .connect(server);
    }

    private void registerClient(Channel server, InetSocketAddress client, int serverPort) {
        int relayPort = ((InetSocketAddress) server.localAddress()).getPort();
        clients.register(relayPort, client, serverPort);
        server.closeFuture().addListener(_ -> clients.unregister(relayPort));
    }

    static AdaptiveRecvByteBufAllocator receiveBufferAllocator() {
        // Starts small, because a short response occupies the whole buffer until the client has read it.
        // The account of unread responses has room for the largest buffer of every running and parked download.
        return new AdaptiveRecvByteBufAllocator(4 * 1024, 16 * 1024, 128 * 1024);
    }
}
