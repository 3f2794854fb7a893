package dev.anvil.gateway.protocol.s3.cors;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.backend.cache.ParsedSettings;
import dev.anvil.gateway.protocol.s3.S3Response.Header;
import dev.anvil.s3.http.RequestHeaders;
import dev.anvil.s3.xml.XmlReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The CORS rules of a bucket. The first matching rule applies. */
public record CorsPolicy(List<CorsRule> rules) {
    private static final ParsedSettings<Optional<CorsPolicy>> PARSED =
            new ParsedSettings<>(bucket -> bucket.setting(BucketSetting.CORS).map(CorsPolicy::parse));

    public CorsPolicy {
        rules = List.copyOf(rules);
    }

    static Optional<CorsPolicy> of(Bucket bucket) {
        return PARSED.of(bucket);
    }

    /** Returns the CORS headers of a response; none if the request has no origin or no rule matches. */
    public static List<Header> headersFor(Bucket bucket, String method, RequestHeaders headers) {
        return CorsRequest.of(headers, method)
                .flatMap(request -> of(bucket).flatMap(policy -> policy.responseHeaders(request)))
                .orElse(List.of());
    }

    Optional<List<Header>> responseHeaders(CorsRequest request) {
        return rules.stream().filter(rule -> rule.allows(request)).findFirst().map(rule -> headers(rule, request));
    }

    private static CorsPolicy parse(String document) {
        return new CorsPolicy(XmlReader.parse(document.getBytes(StandardCharsets.UTF_8)).children("CORSRule").stream()
                .map(CorsRule::of)
                .toList());
    }

    private static List<Header> headers(CorsRule rule, CorsRequest request) {
        List<Header> headers = new ArrayList<>();
        String origin = rule.origin(request);
        headers.add(new Header("Access-Control-Allow-Origin", origin));
        headers.add(new Header("Access-Control-Allow-Methods", String.join(", ", rule.methods())));
        if (!origin.equals("*")) {
            headers.add(new Header("Access-Control-Allow-Credentials", "true"));
        }
        if (!request.headers().isEmpty()) {
            headers.add(new Header("Access-Control-Allow-Headers", String.join(", ", request.headers())));
        }
        if (!rule.exposed().isEmpty()) {
            headers.add(new Header("Access-Control-Expose-Headers", String.join(", ", rule.exposed())));
        }
        if (rule.maxAge() != null) {
            headers.add(new Header("Access-Control-Max-Age", rule.maxAge()));
        }
        headers.add(new Header("Vary", "Origin, Access-Control-Request-Headers, Access-Control-Request-Method"));
        return headers;
    }
}
