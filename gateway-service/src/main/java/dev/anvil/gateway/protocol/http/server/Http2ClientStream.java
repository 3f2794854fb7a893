package dev.anvil.gateway.protocol.http.server;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;

/** The calls of Netty for one stream of HTTP/2. They must run on its event loop. */
record Http2ClientStream(
        Http2FrameRouter router, Http2ConnectionHandler http2, ChannelHandlerContext context, Http2Stream stream) {
    void write(Http2Headers headers, boolean last) {
        write(headers, last, context.newPromise());
    }

    void write(Http2Headers headers, boolean last, ChannelPromise written) {
        var _ = http2.encoder().writeHeaders(context, stream.id(), headers, 0, last, written);
    }

    void write(ByteBuf body, boolean last, ChannelPromise written) {
        var _ = http2.encoder().writeData(context, stream.id(), body, 0, last, written);
    }

    void flush() {
        http2.flush(context);
    }

    /** Returns how many bytes the client accepts on this stream now. */
    int window() {
        return http2.encoder().flowController().windowSize(stream);
    }

    int initialWindow() {
        return http2.encoder().flowController().initialWindowSize();
    }

    /** Returns flow control credit to the client. */
    void consumed(int bytes) {
        try {
            if (http2.decoder().flowController().consumeBytes(stream, bytes)) {
                flush();
            }
        } catch (Http2Exception e) {
            http2.onError(context, true, e);
        }
    }

    boolean isClosed() {
        return stream.state() == Http2Stream.State.CLOSED || stream.isResetSent();
    }

    /** Tells the client that the request was not processed and may be repeated. */
    void refuse() {
        reset(Http2Error.REFUSED_STREAM);
    }

    /** Has no effect if the stream is closed. */
    void reset(Http2Error error) {
        if (!isClosed()) {
            var _ = http2.resetStream(context, stream.id(), error.code(), context.newPromise());
            // A connection that is blocked sends the reset later, but the request has to end now.
            stream.close();
            flush();
        }
    }
}
