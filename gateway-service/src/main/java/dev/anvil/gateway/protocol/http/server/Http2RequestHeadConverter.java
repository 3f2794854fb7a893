package dev.anvil.gateway.protocol.http.server;

import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts the head of an HTTP/2 request to the form of HTTP/1.1. Path and headers are kept unchanged, because they are
 * signed. Netty's converter adds headers, and requires an iterator that gRPC's headers lack.
 */
final class Http2RequestHeadConverter {
    /** Headers that refer to a connection. HTTP/2 forbids them, and they could contradict the end of the stream. */
    private static final List<AsciiString> CONNECTION_HEADERS = List.of(
            HttpHeaderNames.CONNECTION,
            HttpHeaderNames.TRANSFER_ENCODING,
            HttpHeaderNames.UPGRADE,
            AsciiString.cached("keep-alive"),
            AsciiString.cached("proxy-connection"));

    private Http2RequestHeadConverter() {}

    /**
     * Returns empty if the request contains forbidden headers, or characters that have another meaning in HTTP/1.1,
     * such as line breaks.
     */
    static Optional<HttpRequest> convert(Http2Headers from, boolean withoutBody) {
        @Nullable CharSequence method = from.method();
        @Nullable CharSequence path = from.path();
        if (method == null || path == null || CONNECTION_HEADERS.stream().anyMatch(from::contains)) {
            return Optional.empty();
        }
        try {
            HttpRequest head = new DefaultHttpRequest(
                    HttpVersion.HTTP_1_1, HttpMethod.valueOf(method.toString()), path.toString());
            copy(from, head.headers());
            setBodyLength(head, withoutBody);
            return Optional.of(head);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static void copy(Http2Headers from, HttpHeaders to) {
        for (Map.Entry<CharSequence, CharSequence> header : from) {
            if (!Http2Headers.PseudoHeaderName.hasPseudoHeaderFormat(header.getKey())) {
                to.add(header.getKey(), header.getValue());
            }
        }
        @Nullable CharSequence authority = from.authority();
        if (authority != null) {
            to.set(HttpHeaderNames.HOST, authority);
        }
    }

    private static void setBodyLength(HttpRequest head, boolean withoutBody) {
        if (head.headers().contains(HttpHeaderNames.CONTENT_LENGTH)) {
            return;
        }
        if (!withoutBody) {
            head.headers().set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        } else if (head.method().equals(HttpMethod.PUT) || head.method().equals(HttpMethod.POST)) {
            head.headers().set(HttpHeaderNames.CONTENT_LENGTH, HttpHeaderValues.ZERO);
        }
    }
}
