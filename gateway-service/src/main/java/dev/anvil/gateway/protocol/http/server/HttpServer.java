package dev.anvil.gateway.protocol.http.server;

import dev.anvil.gateway.security.admission.ClientMemory;
import dev.anvil.s3.http.HttpDates;
import io.netty.channel.Channel;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** What the connections of all ports have in common: the handler of requests, TLS, and one set of limits. */
final class HttpServer {
    /** The objects of Netty and gRPC for a connection of HTTP/2 with full tables of compressed headers. */
    private static final int HTTP2_CONNECTION_BYTES = 16 << 10;

    /** The part of the memory for requests over HTTP/2 that wait for a processor. */
    private static final int WAITING_DIVISOR = 8;

    private record Date(long second, String text) {}

    private final RequestHandler handler;
    private final ClientConnectionSettings settings;
    private final ClientMemory memory;
    private final ClientTls tls;
    private final ClientConnections connections;
    private final Http2ConnectionLimiter http2Connections;
    private final SlowResponseAborter http2Responses;
    private final InstantSource clock;
    private final RequestThreads threads = new RequestThreads();
    private volatile Date date = new Date(0, "");

    HttpServer(
            RequestHandler handler,
            ClientConnectionSettings settings,
            ClientMemory memory,
            ClientTls tls,
            Http2Memory http2,
            InstantSource clock) {
        this.clock = clock;
        this.handler = handler;
        this.settings = settings;
        this.memory = memory;
        this.tls = tls;
        this.connections = new ClientConnections(settings, memory, System::nanoTime);
        this.http2Connections = new Http2ConnectionLimiter(
                Math.min(settings.maxHttp2Connections(), http2.connections().maxItems(HTTP2_CONNECTION_BYTES)),
                memory.totalBytes() / WAITING_DIVISOR);
        this.http2Responses = new SlowResponseAborter(
                settings.minRate(), http2.unreadResponses().maxBytes());
        http2.connections().countOutside(() -> (long) http2Connections.size() * HTTP2_CONNECTION_BYTES);
        http2.unreadResponses().countOutside(http2Responses::totalBytes);
    }

    /**
     * Makes a connection of HTTP/2 serve S3, within the limits.
     *
     * @param calls empty on a port without gRPC
     */
    Http2ConnectionLimiter.Connection serveHttp2(
            Channel channel, Http2ConnectionHandler http2, Optional<Http2FrameRouter.GrpcLimits> calls) {
        Http2ConnectionLimiter.Connection connection = http2Connections.add(channel);
        // Half of the grace period, because a response can start to wait before its connection is blocked.
        Duration maxBlocked = settings.minRate().grace().dividedBy(2);
        http2.connection()
                .remote()
                .flowController(new UnsentDataFlowController(http2, http2Responses, maxBlocked, System::nanoTime));
        Http2FrameRouter.install(this, http2, Exchange.Peer.of(channel, tls.isEnabled()), connection, calls);
        return connection;
    }

    /** Returns the value of the header {@code Date}, which is formatted only once a second. */
    String date() {
        long second = clock.millis() / 1_000;
        Date current = date;
        if (current.second() != second) {
            current = new Date(second, HttpDates.format(Instant.ofEpochSecond(second)));
            date = current;
        }
        return current.text();
    }

    RequestHandler handler() {
        return handler;
    }

    RequestThreads threads() {
        return threads;
    }

    ClientConnectionSettings settings() {
        return settings;
    }

    ClientMemory memory() {
        return memory;
    }

    ClientTls tls() {
        return tls;
    }

    ClientConnections connections() {
        return connections;
    }
}
