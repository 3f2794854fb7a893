package dev.anvil.gateway.protocol.region;

import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.model.RegionName;
import dev.anvil.s3.http.RequestHeaders;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.core5.http.HttpHost;
import org.jspecify.annotations.Nullable;

/**
 * Creates the request to the other gateway. Signed values remain unchanged; headers of the client's connection are
 * omitted.
 */
final class ForwardedRequestFactory {
    /** Headers that refer to one connection or are created again. */
    private static final Set<String> OMITTED_HEADERS = Set.of(
            "connection",
            "keep-alive",
            "proxy-connection",
            "proxy-authorization",
            "te",
            "trailer",
            "transfer-encoding",
            "upgrade",
            "http2-settings",
            "expect",
            "host",
            "content-length");

    private ForwardedRequestFactory() {}

    static HttpUriRequestBase of(
            S3RequestContext context,
            HttpHost gateway,
            ForwardedRequestSigner signature,
            ForwardedClientOrigin origin,
            RegionName target,
            @Nullable ForwardedRequestBody body) {
        String method = context.operation().method().name();
        String path = context.origin().path();
        RequestHeaders headers = context.headers();
        String query = ForwardedRequestSigner.query(context.parameters());
        HttpUriRequestBase request = new HttpUriRequestBase(method, URI.create(gateway.toURI()));
        // The path is set as a string, because it may not be a valid URI.
        request.setPath(query.isEmpty() ? path : path + "?" + query);
        for (String name : headers.names()) {
            if (!OMITTED_HEADERS.contains(name) && !name.startsWith(ForwardedRequestSigner.PREFIX)) {
                headers.all(name).forEach(value -> request.addHeader(name, utf8AsLatin1(value)));
            }
        }
        signature
                .headersFor(
                        new ForwardedRequestSigner.SignedParts(method, path, context.parameters(), headers),
                        origin,
                        target)
                .forEach((name, value) -> request.addHeader(name, utf8AsLatin1(value)));
        request.setEntity(body);
        return request;
    }

    /** Returns null if the request has no body. */
    static @Nullable ForwardedRequestBody bodyOf(S3RequestContext context) {
        if (context.headers().contains("transfer-encoding")) {
            return new ForwardedRequestBody(context.body(), -1);
        }
        long length = context.header("content-length")
                .map(String::strip)
                .map(Long::valueOf)
                .orElse(0L);
        return length == 0 ? null : new ForwardedRequestBody(context.body(), length);
    }

    /** The HTTP client encodes headers as Latin-1, so this sends the UTF-8 bytes that the client has signed. */
    private static String utf8AsLatin1(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }
}
