package dev.anvil.gateway.protocol.http.server;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.ChannelGroupFuture;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2LocalFlowController;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Listens on the S3 port. It stops in the phase in which Spring Boot's own web servers shut down gracefully, and then
 * completes the requests over HTTP/1.1 of both ports, and those over HTTP/2 of its own.
 */
public final class S3Listener implements SmartLifecycle {
    static final Duration GRACE_PERIOD = Duration.ofSeconds(20);

    private static final Logger LOG = LoggerFactory.getLogger(S3Listener.class);

    private final HttpServer server;
    private final InetSocketAddress address;
    private final EventLoops loops;
    private final ChannelGroup http2Connections = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE, true);
    private volatile @Nullable Channel listener;

    S3Listener(HttpServer server, InetSocketAddress address, EventLoops loops) {
        this.server = server;
        this.address = address;
        this.loops = loops;
    }

    @Override
    public void start() {
        ChannelFuture bound = new ServerBootstrap()
                .group(loops.acceptor(), loops.s3Port())
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, ClientConnectionSettings.ACCEPT_QUEUE)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel client) {
                        client.pipeline().addLast(ProtocolDetector.ofS3Port(server, S3Listener.this::http2Handler));
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            if (bound.cause() instanceof Exception failure) {
                PortInUseException.throwIfPortBindingException(failure, address::getPort);
            }
            throw new IllegalStateException("cannot listen for S3 on " + address, bound.cause());
        }
        listener = bound.channel();
        var _ = loops.acceptor().scheduleWithFixedDelay(this::closeExpired, 1, 1, TimeUnit.SECONDS);
        LOG.info("S3 is served on port {} ({})", port(), server.tls().isEnabled() ? "https" : "http");
    }

    /** After an exception the event loop would never run the check again, and would not log it. */
    private void closeExpired() {
        try {
            server.connections().closeExpired();
        } catch (RuntimeException | Error e) {
            LOG.error("Connections with incomplete requests could not be closed", e);
        }
    }

    /** Has the limits that {@link ServerConfiguration} gives to the handler of gRPC on the shared port. */
    private ChannelHandler http2Handler(Channel client) {
        Http2Connection streams = new DefaultHttp2Connection(true);
        streams.remote().maxActiveStreams(Http2FrameRouter.MAX_STREAMS);
        // Only the windows of the streams hold a client back, so that a waiting request does not block the others.
        streams.local()
                .flowController(new DefaultHttp2LocalFlowController(
                        streams, DefaultHttp2LocalFlowController.DEFAULT_WINDOW_UPDATE_RATIO, true));
        Http2ConnectionHandler http2 = new Http2ConnectionHandlerBuilder()
                .connection(streams)
                .frameListener(new Http2FrameAdapter())
                .initialSettings(new Http2Settings()
                        .initialWindowSize(Http2FrameRouter.WINDOW_BYTES)
                        .maxConcurrentStreams(Http2FrameRouter.MAX_STREAMS)
                        .maxHeaderListSize(RequestHead.MAX_BYTES))
                // The router counts resets, because it knows whether the connection is that of a proxy.
                .decoderEnforceMaxRstFramesPerWindow(0, 0)
                .encoderEnforceMaxRstFramesPerWindow(0, 0)
                .gracefulShutdownTimeoutMillis(GRACE_PERIOD.toMillis())
                .build();
        server.serveHttp2(client, http2, Optional.empty()).closeWhenIdleFor(Http2FrameRouter.IDLE_TIMEOUT);
        http2Connections.add(client);
        client.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                Http1Connection.closeAfter(client, cause);
            }
        });
        return http2;
    }

    public int port() {
        return ((InetSocketAddress) Objects.requireNonNull(listener).localAddress()).getPort();
    }

    @Override
    public void stop() {
        Channel stopped = listener;
        listener = null;
        if (stopped == null) {
            return;
        }
        long deadline = System.nanoTime() + GRACE_PERIOD.toNanos();
        stopped.close().awaitUninterruptibly();
        // The handler of HTTP/2 sends GOAWAY, and closes its connection after the last stream.
        ChannelGroupFuture http2Closed = http2Connections.close();
        try {
            server.connections().drain(GRACE_PERIOD);
            var _ = http2Closed.await(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean isRunning() {
        return listener != null;
    }

    @Override
    public int getPhase() {
        return WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE;
    }
}
