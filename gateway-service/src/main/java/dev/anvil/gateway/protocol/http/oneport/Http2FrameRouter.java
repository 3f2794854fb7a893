package dev.anvil.gateway.protocol.http.oneport;

import dev.anvil.gateway.security.admission.GrpcCallMemoryLimiter;
import dev.anvil.gateway.security.admission.GrpcCallSizeLimits;
import dev.anvil.runtime.memory.MemoryAccount;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Receives the frames of an HTTP/2 connection before gRPC does. Frames of S3 requests are relayed to Tomcat. Frames of
 * gRPC calls are counted and passed on, because gRPC's own limit is the same for all methods and applies to calls
 * without credentials too.
 */
final class Http2FrameRouter extends Http2FrameListenerDecorator {
    private static final AsciiString GRPC = AsciiString.cached("application/grpc");

    private final Http2ConnectionHandler http2;
    private final TomcatConnectionFactory tomcatConnections;
    private final GrpcCallSizeLimits sizes;
    private final Http2Connection.PropertyKey s3RequestKey;
    private final Http2Connection.PropertyKey callKey;
    private final OnePortMemoryLimits memory;
    private final OnePortConnectionLimiter.Connection connection;
    private final Duration timeout;
    private boolean timeoutCheckScheduled;

    /** An open gRPC call with the bytes that it may still send, and those that are buffered until it is complete. */
    private static final class GrpcCall {
        private final long startNanos = System.nanoTime();
        private final GrpcCallMemoryLimiter.Call open;
        private final MemoryAccount incompleteCalls;
        private final boolean limited;
        private long remainingBytes;
        private long incompleteBytes;

        /** @param maxBytes may be {@link GrpcCallSizeLimits#UNLIMITED} */
        GrpcCall(GrpcCallMemoryLimiter.Call open, MemoryAccount incompleteCalls, long maxBytes) {
            this.open = open;
            this.incompleteCalls = incompleteCalls;
            this.limited = maxBytes != GrpcCallSizeLimits.UNLIMITED;
            this.remainingBytes = maxBytes;
        }

        /** Counts received data, and returns false if the call exceeds a limit. */
        boolean add(int bytes, boolean last) {
            if (!limited) {
                return true;
            }
            remainingBytes -= bytes;
            if (last) {
                releaseData();
            } else if (incompleteCalls.tryReserve(bytes)) {
                // Small requests usually arrive in one piece and are not counted.
                incompleteBytes += bytes;
            } else {
                return false;
            }
            return remainingBytes >= 0;
        }

        private void releaseData() {
            incompleteCalls.release(incompleteBytes);
            incompleteBytes = 0;
        }

        void close() {
            releaseData();
            open.close();
        }
    }

    private Http2FrameRouter(
            Http2FrameListener grpc,
            Http2ConnectionHandler http2,
            TomcatConnectionFactory tomcatConnections,
            GrpcCallSizeLimits sizes,
            OnePortConnectionLimiter.Connection connection,
            OnePortMemoryLimits memory,
            Duration timeout) {
        super(grpc);
        this.memory = memory;
        this.connection = connection;
        this.timeout = timeout;
        this.http2 = http2;
        this.tomcatConnections = tomcatConnections;
        this.sizes = sizes;
        this.s3RequestKey = http2.connection().newKey();
        this.callKey = http2.connection().newKey();
    }

    static void install(
            Http2ConnectionHandler http2,
            TomcatConnectionFactory tomcatConnections,
            GrpcCallSizeLimits sizes,
            OnePortConnectionLimiter.Connection connection,
            OnePortMemoryLimits memory,
            Duration timeout) {
        Http2FrameRouter router = new Http2FrameRouter(
                http2.decoder().frameListener(), http2, tomcatConnections, sizes, connection, memory, timeout);
        http2.decoder().frameListener(router);
        http2.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamActive(Http2Stream stream) {
                connection.markBusy();
            }

            @Override
            public void onStreamClosed(Http2Stream stream) {
                GrpcCall call = stream.getProperty(router.callKey);
                if (call != null) {
                    call.close();
                }
                if (http2.connection().numActiveStreams() == 0) {
                    connection.markIdle();
                }
                Http2ToHttp1Relay request = router.s3RequestOf(stream);
                if (request != null) {
                    request.streamClosed();
                }
            }
        });
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int id,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean last)
            throws Http2Exception {
        Http2Stream stream = http2.connection().stream(id);
        Http2ToHttp1Relay request = s3RequestOf(stream);
        if (request != null) {
            // Trailers have no meaning in S3, except that they end the request.
            request.end();
        } else if (stream == null || callOf(stream) != null) {
            super.onHeadersRead(context, id, headers, dependency, weight, exclusive, padding, last);
        } else if (isGrpc(headers)) {
            Optional<GrpcCallMemoryLimiter.Call> call =
                    openCall(new Http2ClientStream(http2, context, stream), headers);
            if (call.isPresent()) {
                call.get().receive(() -> {
                    super.onHeadersRead(context, id, headers, dependency, weight, exclusive, padding, last);
                    return null;
                });
            }
        } else {
            startS3Request(new Http2ClientStream(http2, context, stream), headers, last);
        }
    }

    private Optional<GrpcCallMemoryLimiter.Call> openCall(Http2ClientStream client, Http2Headers headers) {
        long headerBytes = 0;
        for (Map.Entry<CharSequence, CharSequence> header : headers) {
            headerBytes += header.getKey().length() + header.getValue().length();
        }
        Optional<GrpcCallMemoryLimiter.Call> opened = memory.calls()
                .open(
                        headerBytes,
                        () -> client.context().executor().execute(() -> client.reset(Http2Error.ENHANCE_YOUR_CALM)));
        if (opened.isEmpty()) {
            client.refuse();
            return opened;
        }
        CharSequence path = headers.path();
        GrpcCall call = new GrpcCall(
                opened.get(), memory.incompleteCalls(), sizes.maxBytes(path == null ? "" : path.toString()));
        client.stream().setProperty(callKey, call);
        if (call.limited) {
            scheduleTimeoutCheck(client.context());
        }
        return opened;
    }

    private void startS3Request(Http2ClientStream client, Http2Headers headers, boolean last) {
        Optional<HttpRequest> head = Http2RequestHeadConverter.convert(headers, last);
        if (head.isEmpty()) {
            client.resetAsMalformed();
        } else if (connection.hasFreeHttp2Request()) {
            Http2ToHttp1Relay request = Http2ToHttp1Relay.start(client, head.get(), last, tomcatConnections);
            connection.addHttp2Request(request.closeFuture());
            client.stream().setProperty(s3RequestKey, request);
        } else {
            client.refuse();
        }
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean last)
            throws Http2Exception {
        Http2Stream stream = http2.connection().stream(id);
        Http2ToHttp1Relay request = s3RequestOf(stream);
        if (request == null) {
            GrpcCall call = stream == null ? null : callOf(stream);
            if (call != null && !call.add(data.readableBytes() + padding, last)) {
                // gRPC clients report this code as RESOURCE_EXHAUSTED.
                throw Http2Exception.streamError(
                        id, Http2Error.ENHANCE_YOUR_CALM, "the request is larger than the gRPC method accepts");
            }
            return super.onDataRead(context, id, data, padding, last);
        }
        request.forward(data, last);
        return padding;
    }

    /** Uses one timer per connection, because most calls are complete at once. */
    private void scheduleTimeoutCheck(ChannelHandlerContext context) {
        if (!timeoutCheckScheduled) {
            timeoutCheckScheduled = true;
            context.executor().schedule(() -> resetExpired(context), timeout.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void resetExpired(ChannelHandlerContext context) {
        timeoutCheckScheduled = false;
        if (!context.channel().isActive()) {
            return;
        }
        List<Http2Stream> expired = new ArrayList<>();
        try {
            http2.connection().forEachActiveStream(stream -> {
                GrpcCall call = callOf(stream);
                if (call != null && call.limited && stream.state() == Http2Stream.State.OPEN) {
                    scheduleTimeoutCheck(context);
                    if (System.nanoTime() - call.startNanos >= timeout.toNanos()) {
                        expired.add(stream);
                    }
                }
                return true;
            });
        } catch (Http2Exception e) {
            http2.onError(context, true, e);
        }
        expired.forEach(stream -> http2.onError(
                context,
                true,
                Http2Exception.streamError(
                        stream.id(), Http2Error.ENHANCE_YOUR_CALM, "the request was not complete in time")));
    }

    private @Nullable GrpcCall callOf(Http2Stream stream) {
        return stream.getProperty(callKey);
    }

    private @Nullable Http2ToHttp1Relay s3RequestOf(@Nullable Http2Stream stream) {
        return stream == null ? null : stream.getProperty(s3RequestKey);
    }

    /** S3 objects may have any content type, but they are uploaded by PUT. */
    private static boolean isGrpc(Http2Headers headers) {
        CharSequence type = headers.get(HttpHeaderNames.CONTENT_TYPE);
        return type != null
                && AsciiString.regionMatches(type, true, 0, GRPC, 0, GRPC.length())
                && HttpMethod.POST.asciiName().contentEquals(headers.method());
    }
}
