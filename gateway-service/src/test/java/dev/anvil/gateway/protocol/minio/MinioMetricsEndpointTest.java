package dev.anvil.gateway.protocol.minio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

class MinioMetricsEndpointTest {
    private static final String METRICS = "a{bucket=\"photos\"} 1\na{bucket=\"photos-2\"} 2\nb 3\n";

    private final Map<String, Credential> credentials = Map.of(
            "VIEWER", MemoryGateway.credential("acme", "VIEWER", AdminRole.READ_ONLY_VIEWER),
            "USER", MemoryGateway.credential("acme", "USER", AdminRole.NONE, new ShortPolicy("*", "*")));

    private final MinioMetricsEndpoint endpoint = new MinioMetricsEndpoint(
            id -> Optional.ofNullable(credentials.get(id)),
            () -> METRICS,
            InstantSource.fixed(Instant.ofEpochSecond(100)));

    private static String bearer(String claims, String secret) throws GeneralSecurityException {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        String input = Stream.of("{'alg':'HS512','typ':'JWT'}", claims)
                .map(json -> base64.encodeToString(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8)))
                .collect(Collectors.joining("."));
        Mac mac = Mac.getInstance("HmacSHA512");
        mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA512"));
        return "Bearer " + input + "." + base64.encodeToString(mac.doFinal(input.getBytes(StandardCharsets.UTF_8)));
    }

    private static String withHeader(String json) {
        byte[] header = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return "Bearer " + Base64.getUrlEncoder().withoutPadding().encodeToString(header) + ".e30.AAAA";
    }

    @Test
    void onlyTokensOfKeysWithAnAdminRoleAreAccepted() throws GeneralSecurityException {
        String valid = "{'iss':'prometheus','sub':'VIEWER','exp':101}";
        assertThat(endpoint.authorize(bearer(valid, "secret")).clientId()).isEqualTo("VIEWER");

        String ofUser = bearer(valid.replace("VIEWER", "USER"), "secret");
        assertThatThrownBy(() -> endpoint.authorize(ofUser)).hasMessageContaining("admin role");
        for (String invalid : List.of(
                "",
                "Bearer a.b.c",
                withHeader("null"),
                withHeader("{'alg':'HS512','jwk':{'kty':'RSA','n':'AQAB','e':'AQAB','oth':[{}]}}"),
                bearer(valid, "wrong"),
                bearer("null", "secret"),
                bearer(valid.replace("101", "100"), "secret"),
                bearer(valid.replace(",'exp':101", ""), "secret"),
                bearer(valid.replace("prometheus", "other"), "secret"),
                bearer(valid.replace("VIEWER", "UNKNOWN"), "secret"))) {
            assertThatThrownBy(() -> endpoint.authorize(invalid)).as(invalid).hasMessageContaining("valid token");
        }
    }

    @Test
    void pathsHaveAllMetricsOrThoseOfTheirBucket() {
        for (String path : List.of("/minio/v2/metrics/cluster", "/minio/metrics/v3", "/minio/metrics/v3/api")) {
            assertThat(MinioMetricsEndpoint.hasPath(path)).isTrue();
            assertThat(endpoint.scrape(path).body()).isEqualTo(new S3Response.Body.Text(METRICS, null));
        }
        assertThat(endpoint.scrape("/minio/metrics/v3/bucket/api/photos").body())
                .isEqualTo(new S3Response.Body.Text("a{bucket=\"photos\"} 1\n", null));
        assertThat(MinioMetricsEndpoint.hasPath("/minio/metrics/v3.txt")).isFalse();
    }
}
