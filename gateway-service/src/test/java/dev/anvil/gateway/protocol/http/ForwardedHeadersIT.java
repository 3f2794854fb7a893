package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** {@code X-Forwarded-*} headers are trusted only from configured proxies. */
@RunsIn(Level.CI)
class ForwardedHeadersIT {
    private static final String ONLY_BY_TLS = """
            {"Statement":[{"Effect":"Allow","Principal":"*","Action":"s3:PutObject","Resource":"arn:aws:s3:::photos/*",
            "Condition":{"Bool":{"aws:SecureTransport":"true"}}}]}""";

    @Test
    void clientCannotPretendToUseTls() throws Exception {
        try (TestGateway gateway = TestGateway.start()) {
            assertThat(put(gateway, "192.0.2.7")).isEqualTo(403);
        }
    }

    /** On Kubernetes, Boot by default trusts the headers of all private addresses. */
    @Test
    void clientCannotPretendToUseTlsOnKubernetes() throws Exception {
        try (TestGateway gateway = TestGateway.start("--spring.main.cloud-platform=kubernetes")) {
            assertThat(put(gateway, "192.0.2.7")).isEqualTo(403);
        }
    }

    @Test
    void schemeAndClientAddressComeFromATrustedProxy() throws Exception {
        try (TestGateway gateway = TestGateway.start("--anvil.trusted-proxies=127.0.0.0/8,10.0.0.0/8")) {
            assertThat(put(gateway, "198.51.100.1, 192.0.2.7, 10.1.2.3")).isEqualTo(200);
            assertThat(Objects.requireNonNull(gateway.store().object("photos", "cat"))
                            .client())
                    .isEqualTo("192.0.2.7");
        }
    }

    private static int put(TestGateway gateway, String forwardedFor) throws Exception {
        Credential user = gateway.store().addUser("ANVILTESTACCESSKEY00", "s".repeat(40), "*|*");
        gateway.store().addBucket("photos", user.tenant().id(), Map.of("policy", ONLY_BY_TLS));
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + gateway.s3Port() + "/photos/cat"))
                                    .header("X-Forwarded-Proto", "https")
                                    .header("X-Forwarded-For", forwardedFor)
                                    .PUT(HttpRequest.BodyPublishers.ofString("meow"))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }
}
