package dev.anvil.gateway.protocol.http.server;

import dev.anvil.gateway.security.admission.GrpcCallMemoryLimiter;
import dev.anvil.gateway.security.admission.GrpcCallSizeLimits;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.s3.error.S3ErrorException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Receives the frames of an HTTP/2 connection. Frames of S3 requests go to their {@link Http2Exchange}. On the shared
 * port, frames of gRPC calls are counted and passed on, because gRPC's own limit is the same for all methods and
 * applies to calls without credentials too.
 *
 * <p>The first headers of a stream decide its use, which is stored as a property of the stream:
 *
 * <ul>
 *   <li>An {@link Http2Exchange} is an S3 request that has not been answered completely.
 *   <li>An {@link UnusedBody} replaces the exchange after the response. The router discards what the client still
 *       sends, for a limited time, and then resets the stream.
 *   <li>A {@link GrpcCall} counts the memory of a call. If its method has a size limit, the router resets a stream that
 *       exceeds it or does not send its request in time.
 * </ul>
 *
 * <p>{@link #closed} releases what the stream holds, however it has ended. Each connection has its own router, which
 * runs on the event loop of that connection and needs no locks.
 */
final class Http2FrameRouter extends Http2FrameListenerDecorator {
    /** How much a stream can send before the gateway reads it. It does not affect the other streams. */
    static final int WINDOW_BYTES = 256 << 10;

    /** Proxies open another connection when one is full. */
    static final int MAX_STREAMS = 256;

    /**
     * A client that cancels more requests within {@link #RESETS_PERIOD}, or makes the gateway reset them, loses its
     * connection. A trusted proxy does not, because any of its clients could otherwise end the requests of all others.
     */
    static final int MAX_RESETS = 1_000;

    private static final Duration RESETS_PERIOD = Duration.ofSeconds(10);
    static final Duration IDLE_TIMEOUT = Duration.ofMinutes(5);

    /** The streams of a connection whose response is complete, and whose body is still being discarded. */
    private static final int MAX_LINGERING_STREAMS = 16;

    private static final AsciiString GRPC = AsciiString.cached("application/grpc");

    record GrpcLimits(GrpcCallSizeLimits sizes, Http2Memory memory, GrpcTasks tasks) {}

    private final HttpServer server;
    private final Http2ConnectionHandler http2;
    private final Exchange.Peer peer;
    private final Http2ConnectionLimiter.Connection connection;
    private final Optional<GrpcLimits> calls;
    /** The property of a stream: an {@link Http2Exchange}, an {@link UnusedBody} or a {@link GrpcCall}. */
    private final Http2Connection.PropertyKey key;

    private final Duration timeout;

    private boolean timeoutCheckScheduled;
    private boolean flushScheduled;
    private int lingeringStreams;
    private int resets;
    private long resetsSinceNanos = System.nanoTime();

    /**
     * The rest of a body whose request has been answered. A reset at once would cross the frames on their way, each of
     * which Netty answers with a further reset, and too many of those close the connection of a proxy.
     */
    private static final class UnusedBody {
        private long bytes;
        private @Nullable Future<?> timer;
    }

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
            HttpServer server,
            Http2ConnectionHandler http2,
            Exchange.Peer peer,
            Http2ConnectionLimiter.Connection connection,
            Optional<GrpcLimits> calls) {
        super(http2.decoder().frameListener());
        this.server = server;
        this.http2 = http2;
        this.peer = peer;
        this.connection = connection;
        this.calls = calls;
        this.timeout = server.settings().timeout();
        this.key = http2.connection().newKey();
    }

    static void install(
            HttpServer server,
            Http2ConnectionHandler http2,
            Exchange.Peer peer,
            Http2ConnectionLimiter.Connection connection,
            Optional<GrpcLimits> calls) {
        Http2FrameRouter router = new Http2FrameRouter(server, http2, peer, connection, calls);
        http2.decoder().frameListener(router);
        http2.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamActive(Http2Stream stream) {
                connection.markBusy();
            }

            @Override
            public void onStreamClosed(Http2Stream stream) {
                router.closed(stream);
            }
        });
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext context, int id, long errorCode) throws Http2Exception {
        countReset();
        super.onRstStreamRead(context, id, errorCode);
    }

    private void countReset() {
        long now = System.nanoTime();
        if (now - resetsSinceNanos > RESETS_PERIOD.toNanos()) {
            resetsSinceNanos = now;
            resets = 0;
        }
        if (++resets == MAX_RESETS + 1 && !server.handler().isTrustedProxy(peer.address())) {
            connection.closeSoon();
        }
    }

    private void closed(Http2Stream stream) {
        if (stream.isResetSent()) {
            countReset();
        }
        switch (useOf(stream)) {
            case GrpcCall call -> call.close();
            case Http2Exchange exchange -> exchange.streamClosed();
            case UnusedBody body
            when body.timer != null -> {
                body.timer.cancel(false);
                lingeringStreams--;
            }
            case null, default -> {}
        }
        if (http2.connection().numActiveStreams() == 0) {
            connection.markIdle();
        }
    }

    @Override
    public void onHeadersRead(ChannelHandlerContext context, int id, Http2Headers headers, int padding, boolean last)
            throws Http2Exception {
        onHeadersRead(context, id, headers, 0, Http2CodecUtil.DEFAULT_PRIORITY_WEIGHT, false, padding, last);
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
        Object use = useOf(stream);
        if (stream == null || use instanceof GrpcCall) {
            super.onHeadersRead(context, id, headers, dependency, weight, exclusive, padding, last);
        } else if (use instanceof Http2Exchange exchange) {
            // Trailers have no meaning in S3, except that they end the request.
            exchange.received(Unpooled.EMPTY_BUFFER, last);
        } else if (use == null && calls.isPresent() && isGrpc(headers)) {
            Optional<GrpcCallMemoryLimiter.Call> call = openCall(client(context, stream), headers, calls.get());
            if (call.isPresent()) {
                call.get().receive(() -> {
                    super.onHeadersRead(context, id, headers, dependency, weight, exclusive, padding, last);
                    return null;
                });
            }
        } else if (use == null) {
            startS3Request(client(context, stream), headers, last);
        }
    }

    Http2ConnectionLimiter.Connection connection() {
        return connection;
    }

    private Http2ClientStream client(ChannelHandlerContext context, Http2Stream stream) {
        return new Http2ClientStream(this, http2, context, stream);
    }

    private static int sizeOf(Http2Headers headers) {
        int bytes = 0;
        for (Map.Entry<CharSequence, CharSequence> header : headers) {
            bytes += header.getKey().length() + header.getValue().length();
        }
        return bytes;
    }

    private Optional<GrpcCallMemoryLimiter.Call> openCall(
            Http2ClientStream client, Http2Headers headers, GrpcLimits limits) {
        Optional<GrpcCallMemoryLimiter.Call> opened = limits.tasks().isFull()
                ? Optional.empty()
                : limits.memory()
                        .calls()
                        .open(
                                sizeOf(headers),
                                () -> client.context()
                                        .executor()
                                        .execute(() -> client.reset(Http2Error.ENHANCE_YOUR_CALM)));
        if (opened.isEmpty()) {
            client.refuse();
            return opened;
        }
        CharSequence path = headers.path();
        GrpcCall call = new GrpcCall(
                opened.get(),
                limits.memory().incompleteCalls(),
                limits.sizes().maxBytes(path == null ? "" : path.toString()));
        client.stream().setProperty(key, call);
        if (call.limited) {
            scheduleTimeoutCheck(client.context());
        }
        return opened;
    }

    private void startS3Request(Http2ClientStream client, Http2Headers headers, boolean last) {
        Optional<HttpRequest> request = Http2RequestHeadConverter.convert(headers, last);
        if (request.isEmpty()) {
            client.reset(Http2Error.PROTOCOL_ERROR);
            return;
        }
        if (!connection.mayStartRequest() || server.connections().isMemoryShort()) {
            client.refuse();
            return;
        }
        try {
            int bytes = sizeOf(headers) + request.get().uri().length();
            RequestHead head = RequestHead.of(request.get(), "HTTP/2.0", bytes);
            newExchange(client, head, last).start();
        } catch (S3ErrorException e) {
            newExchange(client, RequestHead.unreadable(request.get().method()), last)
                    .refuse(e);
        }
    }

    private Http2Exchange newExchange(Http2ClientStream client, RequestHead head, boolean last) {
        Http2Exchange exchange = new Http2Exchange(server, client, peer, head, !last);
        client.stream().setProperty(key, exchange);
        return exchange;
    }

    /** Releases an exchange whose last frame has been written, and ends its stream if the client does not. */
    void completed(Http2ClientStream client, ChannelFuture sent) {
        UnusedBody body = new UnusedBody();
        client.stream().setProperty(key, body);
        if (client.stream().state().remoteSideOpen()) {
            client.consumed(http2.decoder().flowController().unconsumedBytes(client.stream()));
            sent.addListener(_ -> client.context().executor().execute(() -> linger(client, body)));
        }
        if (!flushScheduled) {
            // Responses that are ready at the same time leave in one packet.
            flushScheduled = true;
            client.context().executor().execute(() -> {
                flushScheduled = false;
                client.flush();
            });
        }
    }

    private void linger(Http2ClientStream client, UnusedBody body) {
        if (lingeringStreams >= MAX_LINGERING_STREAMS) {
            client.reset(Http2Error.NO_ERROR);
        } else if (!client.isClosed()) {
            lingeringStreams++;
            body.timer = client.context()
                    .executor()
                    .schedule(
                            () -> client.reset(Http2Error.NO_ERROR),
                            Http1Connection.LINGER.toNanos(),
                            TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean last)
            throws Http2Exception {
        Http2Stream stream = http2.connection().stream(id);
        int bytes = data.readableBytes() + padding;
        switch (useOf(stream)) {
            case Http2Exchange exchange -> {
                // The window of a request that runs has been charged already.
                if (!exchange.body.isReserved() && server.connections().isMemoryShort()) {
                    throw Http2Exception.streamError(id, Http2Error.ENHANCE_YOUR_CALM, "the memory is full");
                }
                exchange.received(data, last);
                return padding;
            }
            case UnusedBody body -> {
                return discard(client(context, stream), body, bytes);
            }
            case GrpcCall call
            when !call.add(bytes, last) ->
                // gRPC clients report this code as RESOURCE_EXHAUSTED.
                throw Http2Exception.streamError(
                        id, Http2Error.ENHANCE_YOUR_CALM, "the request is larger than the gRPC method accepts");
            case null, default -> {
                return super.onDataRead(context, id, data, padding, last);
            }
        }
    }

    /** Returns the credit for the client. When it has used up its window, no further frame can be on its way. */
    private int discard(Http2ClientStream client, UnusedBody body, int bytes) {
        body.bytes += bytes;
        if (body.bytes <= Http1Connection.MAX_DISCARDED_BYTES) {
            return bytes;
        }
        if (body.timer != null && http2.decoder().flowController().windowSize(client.stream()) <= 0) {
            client.context().executor().execute(() -> client.reset(Http2Error.NO_ERROR));
        }
        return 0;
    }

    @Override
    public void onWindowUpdateRead(ChannelHandlerContext context, int id, int increment) throws Http2Exception {
        super.onWindowUpdateRead(context, id, increment);
        if (useOf(http2.connection().stream(id)) instanceof Http2Exchange exchange) {
            exchange.windowOpened();
        }
    }

    @Override
    public void onSettingsRead(ChannelHandlerContext context, Http2Settings settings) throws Http2Exception {
        super.onSettingsRead(context, settings);
        if (settings.initialWindowSize() != null) {
            http2.connection().forEachActiveStream(stream -> {
                if (useOf(stream) instanceof Http2Exchange exchange) {
                    exchange.windowOpened();
                }
                return true;
            });
        }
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
                if (useOf(stream) instanceof GrpcCall call
                        && call.limited
                        && stream.state() == Http2Stream.State.OPEN) {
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

    private @Nullable Object useOf(@Nullable Http2Stream stream) {
        return stream == null ? null : stream.getProperty(key);
    }

    /** S3 objects may have any content type, but they are uploaded by PUT. */
    private static boolean isGrpc(Http2Headers headers) {
        CharSequence type = headers.get(HttpHeaderNames.CONTENT_TYPE);
        return type != null
                && AsciiString.regionMatches(type, true, 0, GRPC, 0, GRPC.length())
                && HttpMethod.POST.asciiName().contentEquals(headers.method());
    }
}
