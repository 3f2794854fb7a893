package dev.anvil.libp2p.transport;

import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.tls.QuicTls;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.handler.codec.quic.QuicChannel;
import io.netty.handler.codec.quic.QuicClientCodecBuilder;
import io.netty.handler.codec.quic.QuicCodecBuilder;
import io.netty.handler.codec.quic.QuicServerCodecBuilder;
import io.netty.handler.codec.quic.QuicSslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The QUIC sockets of one host. */
public final class QuicTransport implements AutoCloseable {
    private static final int EVENT_LOOPS = 2;
    private static final int SOCKET_BUFFER_BYTES = 1 << 20;
    private static final int LINGER_MILLIS = 500;
    private static final int SHUTDOWN_MILLIS = 1000;

    private final QuicTls tls;
    private final QuicLimits limits;
    private final ConnectionListener listener;
    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(
            EVENT_LOOPS, new DefaultThreadFactory("libp2p-io", true), NioIoHandler.newFactory());
    private final InboundConnectionLimiter limiter;
    private final QuicRetryTokens tokens;
    private final InboundStreamInitializer streams;
    private final Queue<Channel> listening = new ConcurrentLinkedQueue<>();

    public QuicTransport(QuicTls tls, QuicLimits limits, ProtocolRegistry protocols, ConnectionListener listener) {
        this.tls = tls;
        this.limits = limits;
        this.listener = listener;
        this.limiter = new InboundConnectionLimiter(limits);
        this.tokens = new QuicRetryTokens(tls.clock());
        this.streams = new InboundStreamInitializer(protocols, limits.negotiationTimeout());
    }

    /** Accepts connections at an address; port 0 means a free port. Returns the actual address. */
    public InetSocketAddress listen(InetSocketAddress address) throws IOException {
        ChannelHandler codec = withLimits(new QuicServerCodecBuilder())
                .sslEngineProvider(channel -> tls.server().newEngine(channel.alloc()))
                .tokenHandler(tokens)
                .handler(new InboundConnectionInitializer(limiter, () -> lifecycle(false, listener)))
                .streamHandler(streams)
                .build();
        ChannelFuture bound = udp(address.getAddress(), codec).bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "Cannot listen on UDP " + address + ": check whether the port is in use", bound.cause());
        }
        listening.add(bound.channel());
        return (InetSocketAddress) bound.channel().localAddress();
    }

    /** Each dial uses a socket of its own, which is closed together with the connection. */
    public CompletableFuture<Connection> dial(InetSocketAddress target, @Nullable PeerId expected) {
        CompletableFuture<Connection> dialed = new CompletableFuture<>();
        QuicSslContext ssl = tls.client(expected);
        ChannelHandler codec = withLimits(new QuicClientCodecBuilder())
                .sslEngineProvider(channel -> ssl.newEngine(channel.alloc()))
                .build();
        InetAddress address = target.getAddress();
        udp(address, codec).bind(localAddressFor(address)).addListener((ChannelFuture bound) -> {
            if (bound.isSuccess()) {
                connect(bound.channel(), target, dialed);
            } else {
                dialed.completeExceptionally(new IOException("Cannot open a socket to dial " + target, bound.cause()));
            }
        });
        return dialed;
    }

    private void connect(Channel socket, InetSocketAddress target, CompletableFuture<Connection> dialed) {
        ConnectionLifecycleHandler lifecycle = lifecycle(true, new DialFutureCompleter(listener, dialed));
        QuicChannel.newBootstrap(socket)
                .remoteAddress(target)
                .handler(lifecycle)
                .streamHandler(streams)
                .option(
                        ChannelOption.CONNECT_TIMEOUT_MILLIS,
                        Math.toIntExact(limits.dialTimeout().toMillis()))
                .connect()
                .addListener((Future<QuicChannel> connected) -> {
                    if (!connected.isSuccess()) {
                        // The socket is closed later, because a packet may still have to be sent.
                        lifecycle.abandon();
                        socket.eventLoop().schedule(() -> socket.close(), LINGER_MILLIS, TimeUnit.MILLISECONDS);
                        dialed.completeExceptionally(
                                new IOException("No answer, or an invalid one, from " + target, connected.cause()));
                        return;
                    }
                    connected.getNow().closeFuture().addListener(_ -> {
                        // Closing the connection does not close its socket.
                        socket.close();
                        dialed.completeExceptionally(new IOException("The handshake with " + target + " failed"));
                    });
                });
    }

    private ConnectionLifecycleHandler lifecycle(boolean dialed, ConnectionListener listener) {
        return new ConnectionLifecycleHandler(dialed, limits, tls.clock(), listener);
    }

    private static InetSocketAddress localAddressFor(InetAddress target) {
        if (target.isLoopbackAddress()) {
            return new InetSocketAddress(target, 0);
        }
        return new InetSocketAddress(target instanceof Inet6Address ? "::" : "0.0.0.0", 0);
    }

    private Bootstrap udp(InetAddress address, ChannelHandler codec) {
        // Without a protocol family the JDK opens dual-stack sockets, and binding 0.0.0.0 would occupy the IPv6 port as
        // well.
        SocketProtocolFamily family =
                address instanceof Inet6Address ? SocketProtocolFamily.INET6 : SocketProtocolFamily.INET;
        return new Bootstrap()
                .group(group)
                .channelFactory(() -> new NioDatagramChannel(family))
                .option(ChannelOption.SO_RCVBUF, SOCKET_BUFFER_BYTES)
                .option(ChannelOption.SO_SNDBUF, SOCKET_BUFFER_BYTES)
                .handler(new ChannelInitializer<NioDatagramChannel>() {
                    @Override
                    protected void initChannel(NioDatagramChannel socket) {
                        socket.pipeline().addLast(new StrangerThrottle(), codec);
                    }
                });
    }

    /**
     * Handshakes stay on the event loop. With an {@code sslTaskExecutor}, Netty can use the native state of a task
     * after it was freed, which crashes the JVM (https://github.com/libp2p/jvm-libp2p/issues/523).
     */
    private <B extends QuicCodecBuilder<B>> B withLimits(B builder) {
        return builder.maxIdleTimeout(limits.idleTimeout().toMillis(), TimeUnit.MILLISECONDS)
                .initialMaxData(limits.connectionWindowBytes())
                .initialMaxStreamDataBidirectionalLocal(limits.streamWindowBytes())
                .initialMaxStreamDataBidirectionalRemote(limits.streamWindowBytes())
                .initialMaxStreamsBidirectional(limits.maxStreams())
                .initialMaxStreamsUnidirectional(0)
                .activeMigration(false);
    }

    /** Returns the number of inbound connections, including those whose handshake is not complete. */
    public int accepted() {
        return limiter.accepted();
    }

    /** Closes the sockets without notifying peers; close the connections first for that. */
    @Override
    public void close() {
        listening.forEach(Channel::close);
        group.shutdownGracefully(0, SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS).awaitUninterruptibly(2L * SHUTDOWN_MILLIS);
    }

    /** Completes the future of a dial, after all other listeners have been notified. */
    private record DialFutureCompleter(ConnectionListener listener, CompletableFuture<Connection> dialed)
            implements ConnectionListener {
        @Override
        public void established(Connection connection) {
            listener.established(connection);
            dialed.complete(connection);
        }

        @Override
        public void lost(Connection connection, String reason) {
            listener.lost(connection, reason);
        }
    }
}
