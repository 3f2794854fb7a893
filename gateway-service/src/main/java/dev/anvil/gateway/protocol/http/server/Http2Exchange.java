package dev.anvil.gateway.protocol.http.server;

import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.admission.Admission;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import java.nio.ByteBuffer;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An exchange on a stream of HTTP/2.
 *
 * <p>The flow control window limits the body that waits for the request, and the client gets credit when the request
 * has read it. The response is copied slice by slice, and only as far as the window of the stream allows, so that a
 * client that has paused keeps no memory.
 */
final class Http2Exchange extends Exchange {
    private static final int SLICE_BYTES = 128 << 10;

    /** Credit is returned in steps of a quarter of the window, because each step is a change of thread. */
    private static final int CREDIT_BYTES = Http2FrameRouter.WINDOW_BYTES / 4;

    private final Http2ClientStream client;

    /** Used by the thread of the request. */
    private int unreturnedBytes;

    private long unsentLength;
    private boolean responding;
    private boolean writing;
    private boolean pumpScheduled;
    private boolean awaitsWindow;
    private boolean endWritten;
    private boolean closed;

    Http2Exchange(HttpServer server, Http2ClientStream client, Peer peer, RequestHead request, boolean bodyFollows) {
        super(server, client.context().channel().eventLoop(), peer, request, bodyFollows);
        this.client = client;
    }

    @Override
    void countWaiting(long bytes) {
        client.router().connection().countWaiting(bytes);
    }

    @Override
    long windowBytes() {
        long length = request().length() == RequestHead.UNKNOWN_LENGTH
                ? Long.MAX_VALUE
                : request().length();
        return Math.min(length, Http2FrameRouter.WINDOW_BYTES);
    }

    /** Unsent frames have an account of their own. */
    @Override
    public int unsentBytes() {
        return 0;
    }

    @Override
    long socketBytes() {
        return Admission.MAX_SOCKET_BYTES;
    }

    @Override
    ByteBuffer[] frame(ByteBuffer[] bytes, long length) {
        return bytes;
    }

    @Override
    void consumed(int bytes) {
        unreturnedBytes += bytes;
        if (unreturnedBytes >= CREDIT_BYTES) {
            int credit = unreturnedBytes;
            unreturnedBytes = 0;
            onLoop(() -> client.consumed(credit));
        }
    }

    @Override
    void writeContinue() {
        if (!closed) {
            client.write(new DefaultHttp2Headers(false).status(HttpResponseStatus.CONTINUE.codeAsText()), false);
            client.flush();
        }
    }

    @Override
    void attempt(@Nullable ResponseHead head) {
        awaitsWindow = false;
        if (head != null && !closed) {
            responding = true;
            unsentLength = head.length();
            client.write(encode(head), false);
            if (loan.remaining() == 0 || client.window() <= 0) {
                client.flush();
            }
        }
        pump();
    }

    /** Continues the response after the event loop has read all frames that have arrived. */
    void windowOpened() {
        if (responding && !writing && !pumpScheduled) {
            pumpScheduled = true;
            onLoop(() -> {
                pumpScheduled = false;
                pump();
            });
        }
    }

    private void pump() {
        while (responding && !writing && !closed) {
            int slice = isLimited() ? LIMITED_SLICE_BYTES : SLICE_BYTES;
            ByteBuf next = loan.copyNext(client.context().alloc(), Math.min(slice, client.window()));
            if (next == null) {
                if (!awaitsWindow || client.window() >= Math.min(REFILL_BYTES, client.initialWindow() / 2)) {
                    loan.drained();
                }
                return;
            }
            write(next);
        }
    }

    private void write(ByteBuf data) {
        boolean last = unsentLength == data.readableBytes();
        endWritten = last;
        unsentLength -= unsentLength == S3Response.UNKNOWN_LENGTH ? 0 : data.readableBytes();
        writing = true;
        ChannelPromise written = client.context().newPromise();
        // This listener runs before the one that closes the stream after its last frame.
        written.addListener(_ -> {
            if (written.isSuccess() && last) {
                loan.completed();
            }
        });
        client.write(data, last, written);
        client.flush();
        if (written.isDone()) {
            wrote(written);
        } else {
            // The flow controller may be writing, and must not be called from within.
            written.addListener(_ -> onLoop(() -> {
                wrote(written);
                pump();
            }));
        }
    }

    private void wrote(ChannelFuture write) {
        writing = false;
        if (!write.isSuccess()) {
            streamClosed();
        }
    }

    @Override
    void reportWhenDrained() {
        awaitsWindow = true;
        pump();
    }

    @Override
    void complete(@Nullable WholeResponse response) {
        if (client.isClosed()) {
            return;
        }
        ChannelPromise sent = client.context().newPromise();
        if (response == null && endWritten) {
            sent.setSuccess();
        } else if (response == null) {
            client.write(Unpooled.EMPTY_BUFFER, true, sent);
        } else if (response.body().isEmpty()) {
            client.write(encode(response.head()), true, sent);
        } else {
            client.write(encode(response.head()), false);
            ByteBuf content = client.context().alloc().buffer(Math.toIntExact(sentBytes()));
            response.body().forEach(content::writeBytes);
            client.write(content, true, sent);
        }
        client.router().completed(client, sent);
    }

    @Override
    void reset() {
        client.reset(Http2Error.INTERNAL_ERROR);
    }

    void streamClosed() {
        closed = true;
        body.fail(ClientDisconnectedException::new);
        disconnected();
    }

    private Http2Headers encode(ResponseHead head) {
        Http2Headers fields = new DefaultHttp2Headers(false).status(Integer.toString(head.status()));
        for (S3Response.Header header : head.headers()) {
            fields.add(
                    HeaderEncoding.toWire(header.name()).toLowerCase(Locale.ROOT),
                    HeaderEncoding.toWire(header.value()).trim());
        }
        fields.add(HttpHeaderNames.DATE, server.date());
        if (head.length() != S3Response.UNKNOWN_LENGTH && !head.isWithoutContent()) {
            fields.addLong(HttpHeaderNames.CONTENT_LENGTH, head.length());
        }
        return fields;
    }
}
