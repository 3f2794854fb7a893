package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Clients cannot choose their address or scheme: {@code X-Forwarded-*} is trusted only from configured proxies. */
@RunsIn(Level.CI)
class ForwardedHeadersIT {
    private static final String ONLY_BY_TLS = """
            {"Statement":[{"Effect":"Allow","Principal":"*","Action":"s3:PutObject","Resource":"arn:aws:s3:::photos/*",
            "Condition":{"Bool":{"aws:SecureTransport":"true"}}}]}""";

    private static final String READY = "GET /ready HTTP/1.1\r\nHost: x\r\n\r\n";
    private static final String STRANGER = "127.0.0.9";
    private static final int HANG_UPS = 60;

    // https://www.rfc-editor.org/rfc/rfc9113#name-frame-definitions
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int END_OF_HEADERS_AND_STREAM = 5;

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

    /** The connection or the stream often ends before the thread of its request has begun. */
    @Test
    void clientThatHangsUpKeepsItsAddressAndScheme() throws Exception {
        try (TestGateway gateway = TestGateway.start("--anvil.trusted-proxies=127.0.0.1")) {
            addBucket(gateway, ONLY_BY_TLS.replace("true", "false"));
            for (int i = 0; i < HANG_UPS; i++) {
                try (RawClient client = new RawClient(gateway.apiPort(), STRANGER)) {
                    var _ = client.exchange(READY);
                    client.send("PUT /photos/closed-" + i + " HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n"
                            + "X-Forwarded-For: 10.1.2.3\r\nX-Forwarded-Proto: https\r\n\r\n");
                }
            }
            for (int i = 0; i < HANG_UPS; i++) {
                assertThat(awaitClientOf(gateway, "closed-" + i)).isEqualTo(STRANGER);
            }

            try (RawClient client = new RawClient(gateway.apiPort(), STRANGER)) {
                client.send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(SETTINGS, 0, 0, ""));
                // The server sends its own settings, and confirms those of the client.
                awaitSettings(client);
                awaitSettings(client);
                for (int stream = 1; stream < 2 * HANG_UPS; stream += 2) {
                    client.send(http2Put(stream) + frame(SETTINGS, 0, 0, ""));
                    awaitSettings(client);
                    client.send(frame(RST_STREAM, 0, stream, "\0\0\0\10"));
                }
                client.send(http2Put(2 * HANG_UPS + 1));
                assertThat(awaitClientOf(gateway, "stream-" + (2 * HANG_UPS + 1)))
                        .isEqualTo(STRANGER);
            }
            assertThat(IntStream.range(0, 2 * HANG_UPS)
                            .mapToObj(stream -> gateway.store().object("photos", "stream-" + stream))
                            .filter(Objects::nonNull))
                    .allSatisfy(stored -> assertThat(stored.client()).isEqualTo(STRANGER));
        }
    }

    private static void awaitSettings(RawClient client) throws IOException {
        int type;
        do {
            type = client.frameType();
        } while (type != SETTINGS);
    }

    private static String awaitClientOf(TestGateway gateway, String key) {
        await(key).pollDelay(Duration.ZERO).until(() -> gateway.store().object("photos", key) != null);
        return Objects.requireNonNull(gateway.store().object("photos", key)).client();
    }

    /** Encodes the headers as literals of HPACK. */
    private static String http2Put(int stream) {
        StringBuilder block = new StringBuilder();
        for (String header : List.of(
                ":method PUT",
                ":scheme http",
                ":authority x",
                ":path /photos/stream-" + stream,
                "content-length 0",
                "x-forwarded-for 10.1.2.3")) {
            block.append('\0');
            for (String text : header.split(" ", 2)) {
                block.append((char) text.length()).append(text);
            }
        }
        return frame(HEADERS, END_OF_HEADERS_AND_STREAM, stream, block.toString());
    }

    /** The length and the stream must be less than 128. */
    private static String frame(int type, int flags, int stream, String payload) {
        return "\0\0" + (char) payload.length() + (char) type + (char) flags + "\0\0\0" + (char) stream + payload;
    }

    private static void addBucket(TestGateway gateway, String policy) {
        Credential user = gateway.store().addUser("ANVILTESTACCESSKEY00", "s".repeat(40), "*|*");
        gateway.store().addBucket("photos", user.tenant().id(), Map.of("policy", policy));
    }

    private static int put(TestGateway gateway, String forwardedFor) throws Exception {
        addBucket(gateway, ONLY_BY_TLS);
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
