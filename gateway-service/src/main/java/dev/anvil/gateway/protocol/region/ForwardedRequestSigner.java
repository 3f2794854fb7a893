package dev.anvil.gateway.protocol.region;

import dev.anvil.model.RegionName;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.PercentDecoder;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.RequestHeaders;
import dev.anvil.s3.xml.UrlEncoding;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs the information that a gateway adds to a forwarded request. The signature covers the method, path, query and
 * signature of the client's request and the target region, and expires like the client's signature.
 */
public final class ForwardedRequestSigner {
    public static final String PREFIX = "x-anvil-forwarded-";
    static final Duration TOLERANCE = Duration.ofMinutes(15);
    private static final Logger LOG = LoggerFactory.getLogger(ForwardedRequestSigner.class);
    private static final String REGION = PREFIX + "region";
    /** The host name that the client used. */
    public static final String HOST = PREFIX + "host";

    private static final String DOMAIN = PREFIX + "domain";
    private static final String CLIENT = PREFIX + "client";
    private static final String SCHEME = PREFIX + "scheme";
    private static final String SIGNATURE = PREFIX + "signature";

    private final Supplier<List<ForwardSigningKey>> keys;
    private final InstantSource clock;

    ForwardedRequestSigner(Supplier<List<ForwardSigningKey>> keys, InstantSource clock) {
        this.keys = keys;
        this.clock = clock;
    }

    /** The part of a request that the signature covers. */
    public record SignedParts(String method, String rawPath, QueryParameters parameters, RequestHeaders headers) {
        private String text() {
            return String.join(
                    "\n",
                    method,
                    UrlEncoding.encodePath(PercentDecoder.path(rawPath)),
                    query(parameters),
                    headers.first("authorization").orElse(""));
        }
    }

    /** Returns the headers to add. */
    Map<String, String> headersFor(SignedParts request, ForwardedClientOrigin origin, RegionName target) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put(REGION, origin.region().value());
        headers.put(HOST, origin.host());
        headers.put(DOMAIN, origin.domain());
        headers.put(CLIENT, origin.client());
        headers.put(SCHEME, origin.scheme());
        long timestamp = clock.instant().getEpochSecond();
        headers.put(SIGNATURE, timestamp + "." + keys.get().getFirst().sign(text(timestamp, request, origin, target)));
        return headers;
    }

    /** Returns empty for a request that came directly from a client. An invalid signature is refused. */
    public Optional<ForwardedClientOrigin> originOf(SignedParts request, RegionName target) {
        String region = request.headers().get(REGION);
        if (region == null && !request.headers().contains(SIGNATURE)) {
            return Optional.empty();
        }
        if (region == null || !RegionName.isValid(region)) {
            throw rejected(request, "no region");
        }
        ForwardedClientOrigin origin = new ForwardedClientOrigin(
                new RegionName(region),
                request.headers().first(HOST).orElse(""),
                request.headers().first(DOMAIN).orElse(""),
                request.headers().first(CLIENT).orElse(""),
                request.headers().first(SCHEME).orElse(""));
        String[] signature = request.headers().first(SIGNATURE).orElse("").split("\\.", 2);
        if (signature.length != 2 || !signature[0].matches("[0-9]{1,12}")) {
            throw rejected(request, "no signature");
        }
        long timestamp = Long.parseLong(signature[0]);
        Duration age = Duration.between(Instant.ofEpochSecond(timestamp), clock.instant());
        if (age.abs().compareTo(TOLERANCE) > 0) {
            throw rejected(request, "a signature with an age of " + age);
        }
        String text = text(timestamp, request, origin, target);
        if (keys.get().stream().noneMatch(key -> key.isSignatureOf(text, signature[1]))) {
            throw rejected(request, "a signature that does not match this JWT_SECRET or this request");
        }
        return Optional.of(origin);
    }

    static String query(QueryParameters parameters) {
        return parameters.all().stream()
                .map(parameter -> UrlEncoding.encode(parameter.name()) + "=" + UrlEncoding.encode(parameter.value()))
                .collect(Collectors.joining("&"));
    }

    private static String text(long timestamp, SignedParts request, ForwardedClientOrigin origin, RegionName target) {
        return String.join(
                "\n",
                Long.toString(timestamp),
                origin.region().value(),
                target.value(),
                origin.host(),
                origin.domain(),
                origin.client(),
                origin.scheme(),
                request.text());
    }

    private static S3ErrorException rejected(SignedParts request, String reason) {
        LOG.warn("Rejected a forwarded request: {} {}, with {}", request.method(), request.rawPath(), reason);
        return new S3ErrorException(
                S3ErrorCode.ACCESS_DENIED, "This request was not forwarded by a gateway of this installation.");
    }
}
