package dev.anvil.standalone.https;

import dev.anvil.runtime.port.UnverifiedConnectionLimiter;
import dev.anvil.runtime.setting.HostPort;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the HTTP-01 challenges of the certificate authority. It needs no state, because the answer follows from the
 * token and the account. The port is public, so it has one thread, and few connections with one short request each.
 */
final class ChallengeServer implements AutoCloseable {
    static final int MAX_CONNECTIONS = 128;

    private static final Logger LOG = LoggerFactory.getLogger(ChallengeServer.class);
    private static final int TIMEOUT_SECONDS = 10;
    private static final Pattern CHALLENGE = Pattern.compile("/\\.well-known/acme-challenge/([A-Za-z0-9_-]{22,128})");

    private final EventLoopGroup thread = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("acme-challenges", true), NioIoHandler.newFactory());
    private final UnverifiedConnectionLimiter connections = new UnverifiedConnectionLimiter(MAX_CONNECTIONS);
    private final UnaryOperator<String> keyAuthorizations;

    /** @param keyAuthorizations returns the answer for a token */
    ChallengeServer(HostPort address, UnaryOperator<String> keyAuthorizations) throws IOException {
        this.keyAuthorizations = keyAuthorizations;
        ChannelFuture bound = new ServerBootstrap()
                .group(thread)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel client) {
                        accept(client);
                    }
                })
                .bind(address.host(), address.port())
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            close();
            throw new IOException("cannot listen on " + address + " for the certificate authority", bound.cause());
        }
    }

    private void accept(Channel client) {
        connections.add(client);
        var timeout = client.eventLoop().schedule((Runnable) client::close, TIMEOUT_SECONDS, TimeUnit.SECONDS);
        client.closeFuture().addListener(_ -> timeout.cancel(false));
        client.pipeline().addLast(new HttpServerCodec(), new SimpleChannelInboundHandler<HttpObject>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
                if (message instanceof HttpRequest request && client.isActive()) {
                    context.writeAndFlush(answer(request.uri())).addListener(ChannelFutureListener.CLOSE);
                }
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                LOG.debug("A connection to the port for challenges failed", cause);
                context.close();
            }
        });
    }

    private FullHttpResponse answer(String path) {
        Matcher challenge = CHALLENGE.matcher(path);
        return challenge.matches()
                ? response(HttpResponseStatus.OK, keyAuthorizations.apply(challenge.group(1)))
                : response(HttpResponseStatus.BAD_REQUEST, "This store requires HTTPS.\n");
    }

    private static FullHttpResponse response(HttpResponseStatus status, String text) {
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.US_ASCII)));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.TEXT_PLAIN)
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE)
                .setInt(HttpHeaderNames.CONTENT_LENGTH, text.length());
        return response;
    }

    @Override
    public void close() {
        thread.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
