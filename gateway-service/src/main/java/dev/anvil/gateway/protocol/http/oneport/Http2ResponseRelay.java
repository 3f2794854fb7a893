package dev.anvil.gateway.protocol.http.oneport;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.HttpConversionUtil;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;

/** Relays Tomcat's response to an HTTP/2 client, and stops reading while the client is blocked. */
final class Http2ResponseRelay extends ChannelInboundHandlerAdapter {
    private final Http2ClientStream client;
    private boolean informational;
    private int unsentBytes;
    private @Nullable ChannelFuture lastWrite;

    Http2ResponseRelay(Http2ClientStream client) {
        this.client = client;
    }

    @Override
    public void channelRead(ChannelHandlerContext tomcat, Object message) {
        if (((HttpObject) message).decoderResult().isFailure()) {
            ReferenceCountUtil.release(message);
            tomcat.close();
            return;
        }
        if (message instanceof HttpResponse head) {
            informational = head.status().codeClass() == HttpStatusClass.INFORMATIONAL;
            client.write(HttpConversionUtil.toHttp2Headers(head, false));
        }
        if (message instanceof HttpContent body) {
            if (informational) {
                // The end of "100 Continue", not of the response.
                body.release();
            } else {
                forward(tomcat, body);
            }
        }
    }

    private void forward(ChannelHandlerContext tomcat, HttpContent body) {
        int length = body.content().readableBytes();
        boolean last = body instanceof LastHttpContent;
        unsentBytes += length;
        ChannelFuture write = client.write(body.content(), last);
        write.addListener(_ -> {
            unsentBytes -= length;
            readUnlessBlocked(tomcat);
        });
        if (last) {
            lastWrite = write;
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext tomcat) {
        client.flush();
        readUnlessBlocked(tomcat);
    }

    private void readUnlessBlocked(ChannelHandlerContext tomcat) {
        if (unsentBytes == 0) {
            tomcat.read();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext tomcat) {
        if (lastWrite == null) {
            client.reset(Http2Error.INTERNAL_ERROR);
        } else {
            // The response is complete, so the client need not send the rest of its request.
            lastWrite.addListener(_ -> client.reset(Http2Error.NO_ERROR));
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext tomcat, Throwable cause) {
        tomcat.close();
    }
}
