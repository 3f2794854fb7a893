package dev.anvil.gateway.protocol.region;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.RegionName;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.RequestHeaders;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ForwardedRequestSignerTest {
    private static final Instant NOW = Instant.parse("2026-11-28T10:00:00Z");
    private static final RegionName EU = new RegionName("eu-west-1");
    private static final RegionName US = new RegionName("us-west-2");
    private static final ForwardedClientOrigin ORIGIN =
            new ForwardedClientOrigin(EU, "photos.s3.example.com", "s3.example.com", "192.0.2.7", "https");
    private static final RequestHeaders SIGNED =
            RequestHeaders.of(Map.of("Authorization", List.of("AWS4-HMAC-SHA256 a")));
    private static final ForwardedRequestSigner.SignedParts REQUEST =
            request("GET", "/photos/a%20b", "versionId=1", SIGNED);

    @Test
    void acceptsAValidSignature() {
        assertThat(at(NOW, "now").originOf(carrying(REQUEST, signature()), US)).contains(ORIGIN);
    }

    @Test
    void requestWithoutSignatureComesFromAClient() {
        assertThat(at(NOW, "now").originOf(REQUEST, US)).isEmpty();
    }

    @Test
    void signatureIsValidForItsRequestOnly() {
        RequestHeaders other = RequestHeaders.of(Map.of("Authorization", List.of("AWS4-HMAC-SHA256 b")));
        for (ForwardedRequestSigner.SignedParts changed : List.of(
                request("PUT", "/photos/a%20b", "versionId=1", SIGNED),
                request("GET", "/photos/a", "versionId=1", SIGNED),
                request("GET", "/photos/a%20b", "versionId=2", SIGNED),
                request("GET", "/photos/a%20b", "versionId=1", other))) {
            refused(at(NOW, "now"), carrying(changed, signature()), US);
        }
    }

    @Test
    void signatureCoversAllFields() {
        Map<String, String> headers = signature();
        for (String name : headers.keySet()) {
            Map<String, String> changed = new HashMap<>(headers);
            changed.put(name, headers.get(name) + "0");
            refused(at(NOW, "now"), carrying(REQUEST, changed), US);
            changed.remove(name);
            refused(at(NOW, "now"), carrying(REQUEST, changed), US);
        }
    }

    @Test
    void signatureIsBoundToRegionSecretAndTime() {
        refused(at(NOW, "now"), carrying(REQUEST, signature()), EU);
        refused(at(NOW, "another"), carrying(REQUEST, signature()), US);
        refused(at(NOW, new String[0]), carrying(REQUEST, signature()), US);
        refused(at(NOW.plus(Duration.ofMinutes(16)), "now"), carrying(REQUEST, signature()), US);
        refused(at(NOW.minus(Duration.ofMinutes(16)), "now"), carrying(REQUEST, signature()), US);
        assertThat(at(NOW, "next", "now").originOf(carrying(REQUEST, signature()), US))
                .isPresent();
    }

    private static Map<String, String> signature() {
        return at(NOW, "now").headersFor(REQUEST, ORIGIN, US);
    }

    private static void refused(
            ForwardedRequestSigner signature, ForwardedRequestSigner.SignedParts request, RegionName target) {
        assertThatThrownBy(() -> signature.originOf(request, target))
                .isInstanceOfSatisfying(
                        S3ErrorException.class,
                        error -> assertThat(error.code()).isEqualTo(S3ErrorCode.ACCESS_DENIED));
    }

    private static ForwardedRequestSigner at(Instant now, String... secrets) {
        return new ForwardedRequestSigner(
                () -> List.of(secrets).stream().map(ForwardSigningKey::new).toList(), InstantSource.fixed(now));
    }

    private static ForwardedRequestSigner.SignedParts request(
            String method, String path, String query, RequestHeaders headers) {
        return new ForwardedRequestSigner.SignedParts(method, path, QueryParameters.parse(query), headers);
    }

    private static ForwardedRequestSigner.SignedParts carrying(
            ForwardedRequestSigner.SignedParts request, Map<String, String> more) {
        Map<String, List<String>> all = new TreeMap<>();
        for (String name : request.headers().names()) {
            all.put(name, request.headers().all(name));
        }
        more.forEach((name, value) -> all.put(name, List.of(value)));
        return new ForwardedRequestSigner.SignedParts(
                request.method(), request.rawPath(), request.parameters(), RequestHeaders.of(all));
    }
}
