package dev.anvil.gateway.protocol.http.oneport;

import dev.anvil.runtime.memory.MemoryAccount;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.flush.FlushConsolidationHandler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Relays an S3 request over HTTP/2 to Tomcat, by HTTP/1.1 on a connection of its own. Flow control credit is returned
 * to the client after Tomcat has accepted the data. Used by one event loop.
 */
final class Http2ToHttp1Relay {
    private static final Logger LOG = LoggerFactory.getLogger(Http2ToHttp1Relay.class);
    private static final int MAX_LINE_BYTES = 4 * 1024;
    private static final int MAX_HEAD_BYTES = 64 * 1024;
    private static final int MAX_CHUNK_BYTES = 256 * 1024;

    private final Http2ClientStream client;
    private final Channel tomcat;
    private final MemoryAccount unsentRequests;

    private Http2ToHttp1Relay(Http2ClientStream client, Channel tomcat, MemoryAccount unsentRequests) {
        this.client = client;
        this.tomcat = tomcat;
        this.unsentRequests = unsentRequests;
    }

    static Http2ToHttp1Relay start(
            Http2ClientStream client, HttpRequest head, boolean last, TomcatConnectionFactory tomcatConnections) {
        ChannelFuture connecting = tomcatConnections.open(
                client.context().channel(),
                new FlushConsolidationHandler(FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true),
                new HttpClientCodec(MAX_LINE_BYTES, MAX_HEAD_BYTES, MAX_CHUNK_BYTES),
                new Http2ResponseRelay(client));
        Http2ToHttp1Relay relay =
                new Http2ToHttp1Relay(client, connecting.channel(), tomcatConnections.unsentRequests());
        relay.tomcat.write(head);
        if (last) {
            relay.end();
        }
        connecting.addListener(connected -> {
            if (connected.isSuccess()) {
                relay.flush();
                relay.tomcat.read();
            } else {
                LOG.warn("Cannot relay a request: {}", String.valueOf(connected.cause()));
                client.refuse();
            }
        });
        return relay;
    }

    void forward(ByteBuf body, boolean last) {
        int length = body.readableBytes();
        if (!unsentRequests.tryReserve(length)) {
            client.reset(Http2Error.ENHANCE_YOUR_CALM);
            return;
        }
        ByteBuf retained = body.retain();
        tomcat.write(last ? new DefaultLastHttpContent(retained) : new DefaultHttpContent(retained))
                // Also if Tomcat has closed the connection, because the client may have to complete its request before
                // it reads the response.
                .addListener(_ -> {
                    unsentRequests.release(length);
                    client.consumed(length);
                });
        flush();
    }

    void end() {
        forward(Unpooled.EMPTY_BUFFER, true);
    }

    /** Data that was written before the connection is established stays queued; a flush would discard it. */
    private void flush() {
        if (tomcat.isActive()) {
            tomcat.flush();
        }
    }

    /** Completes when the connection to Tomcat is closed, or could not be established. */
    ChannelFuture closeFuture() {
        return tomcat.closeFuture();
    }

    void streamClosed() {
        tomcat.close();
    }
}
