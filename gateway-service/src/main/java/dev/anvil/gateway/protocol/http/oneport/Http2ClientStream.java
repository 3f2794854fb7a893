package dev.anvil.gateway.protocol.http.oneport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;

/** The client's side of an S3 request over HTTP/2. */
record Http2ClientStream(Http2ConnectionHandler http2, ChannelHandlerContext context, Http2Stream stream) {

    void write(Http2Headers headers) {
        http2.encoder().writeHeaders(context, stream.id(), headers, 0, false, context.newPromise());
    }

    /** Completes when the client's flow control window has had space for all of the data. */
    ChannelFuture write(ByteBuf body, boolean last) {
        return http2.encoder().writeData(context, stream.id(), body, 0, last, context.newPromise());
    }

    void flush() {
        http2.flush(context);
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

    void resetAsMalformed() {
        reset(Http2Error.PROTOCOL_ERROR);
    }

    /** Tells the client that the request was not processed and may be repeated. */
    void refuse() {
        reset(Http2Error.REFUSED_STREAM);
    }

    /** Has no effect if the stream is closed. */
    void reset(Http2Error error) {
        if (stream.state() != Http2Stream.State.CLOSED) {
            http2.resetStream(context, stream.id(), error.code(), context.newPromise());
            flush();
        }
    }
}
