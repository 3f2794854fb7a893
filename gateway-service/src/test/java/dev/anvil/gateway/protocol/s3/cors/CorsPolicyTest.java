package dev.anvil.gateway.protocol.s3.cors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.protocol.s3.S3Response.Header;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.model.TenantId;
import dev.anvil.s3.http.RequestHeaders;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CorsPolicyTest {
    private static final Bucket BUCKET = bucket("<CORSConfiguration>" + rule("GET", "*suffix")
            + rule("GET", "start*end") + rule("GET", "prefix*") + rule("PUT", "*.put") + "</CORSConfiguration>");

    @ParameterizedTest
    @CsvSource({
        "foo.suffix, GET, GET",
        "foo.suffix, PUT, ",
        "foo.bar, GET, ",
        "foo.suffix.get, GET, ",
        "startend, GET, GET",
        "start12end, GET, GET",
        "0start12end, GET, ",
        "starend, GET, ",
        "prefix, GET, GET",
        "bla.prefix, GET, ",
        "foo.put, PUT, PUT",
    })
    void matchesOriginsWithAStar(String origin, String method, @Nullable String allowed) {
        assertThat(answered(BUCKET, method, Map.of("Origin", List.of(origin))).get("Access-Control-Allow-Methods"))
                .isEqualTo(allowed);
    }

    @Test
    void preflightUsesTheRequestedMethod() {
        Map<String, List<String>> headers =
                Map.of("Origin", List.of("foo.suffix"), "Access-Control-Request-Method", List.of("GET"));
        assertThat(answered(BUCKET, "OPTIONS", headers)).containsEntry("Access-Control-Allow-Origin", "foo.suffix");
    }

    @Test
    void returnsAllHeadersOfTheRule() {
        Bucket bucket =
                bucket("<CORSConfiguration><CORSRule><AllowedOrigin>*</AllowedOrigin><AllowedMethod>GET</AllowedMethod>"
                        + "<AllowedMethod>PUT</AllowedMethod><AllowedHeader>x-amz-*</AllowedHeader><ExposeHeader>ETag</ExposeHeader>"
                        + "<MaxAgeSeconds>300</MaxAgeSeconds></CORSRule></CORSConfiguration>");
        Map<String, List<String>> headers = Map.of(
                "Origin",
                List.of("https://example.org"),
                "Access-Control-Request-Method",
                List.of("PUT"),
                "Access-Control-Request-Headers",
                List.of("X-Amz-Date, x-amz-meta-a"));
        assertThat(answered(bucket, "OPTIONS", headers))
                .containsEntry("Access-Control-Allow-Origin", "*")
                .containsEntry("Access-Control-Allow-Methods", "GET, PUT")
                .containsEntry("Access-Control-Allow-Headers", "x-amz-date, x-amz-meta-a")
                .containsEntry("Access-Control-Expose-Headers", "ETag")
                .containsEntry("Access-Control-Max-Age", "300")
                .containsKey("Vary")
                .doesNotContainKey("Access-Control-Allow-Credentials");
        Map<String, List<String>> tooMuch = Map.of(
                "Origin",
                List.of("https://example.org"),
                "Access-Control-Request-Headers",
                List.of("x-amz-date, x-other"));
        assertThat(answered(bucket, "GET", tooMuch)).isEmpty();
    }

    /** Each requested header is compared with all headers of a rule. */
    @Test
    void allowsNoRequestWithThousandsOfHeaders() {
        Bucket bucket =
                bucket("<CORSConfiguration><CORSRule><AllowedOrigin>*</AllowedOrigin><AllowedMethod>GET</AllowedMethod>"
                        + "<AllowedHeader>*</AllowedHeader></CORSRule></CORSConfiguration>");
        assertThat(answered(bucket, "GET", asking(100))).isNotEmpty();
        assertThat(answered(bucket, "GET", asking(101))).isEmpty();
    }

    private static Map<String, List<String>> asking(int headers) {
        String names = IntStream.range(0, headers).mapToObj(i -> "x-" + i).collect(Collectors.joining(","));
        return Map.of("Origin", List.of("https://example.org"), "Access-Control-Request-Headers", List.of(names));
    }

    @Test
    void returnsNoHeadersWithoutOriginOrRules() {
        assertThat(answered(BUCKET, "GET", Map.of())).isEmpty();
        assertThat(answered(bucket(null), "GET", Map.of("Origin", List.of("foo.suffix"))))
                .isEmpty();
    }

    private static Map<String, String> answered(Bucket bucket, String method, Map<String, List<String>> headers) {
        return CorsPolicy.headersFor(bucket, method, RequestHeaders.of(headers)).stream()
                .collect(Collectors.toMap(Header::name, Header::value));
    }

    private static String rule(String method, String origin) {
        return "<CORSRule><AllowedMethod>" + method + "</AllowedMethod><AllowedOrigin>" + origin
                + "</AllowedOrigin></CORSRule>";
    }

    private static Bucket bucket(@Nullable String cors) {
        return new Bucket(
                BucketId.create(),
                new BucketName("photos"),
                TenantId.create(),
                "c".repeat(64),
                "owner",
                new RegionName("eu"),
                Instant.EPOCH,
                cors == null ? Map.of() : Map.of(BucketSetting.CORS.documentName(), cors));
    }
}
