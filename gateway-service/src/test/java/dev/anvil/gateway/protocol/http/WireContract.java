package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.protocol.http.RawClient.Response;
import dev.anvil.model.TenantId;
import dev.anvil.s3.xml.UrlEncoding;
import io.micrometer.core.instrument.Counter;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The exact bytes of requests and responses that clients depend on, on every way to the gateway. */
abstract class WireContract {
    static final String KEY = "ANVILWIREACCESSKEY00";
    static final String READER = "ANVILREADERACCESSKEY";
    static final String SECRET = "secretsecretsecretsecretsecretsecret0000";

    final TestGateway gateway;

    WireContract(TestGateway gateway) {
        this.gateway = gateway;
    }

    static TestGateway startGateway(String... settings) {
        TestGateway started = TestGateway.start(settings);
        Credential user = started.store().addUser(KEY, SECRET, "*|*");
        started.store().addUser(READER, SECRET, "object:read|*");
        started.store().addBucket("photos", user.tenant().id());
        return started;
    }

    /** Opens a connection from this local address. */
    abstract RawClient connect(String from) throws IOException;

    @ParameterizedTest
    @CsvSource({
        "/ready, 200",
        "/minio/health/ready, 200",
        "/minio/health/cluster/read, 200",
        "/ready/write, 503",
        "/minio/health/cluster, 503"
    })
    void fullStoreIsReadyForReadsButNotWritable(String path, int status) throws IOException {
        try (RawClient client = client()) {
            assertThat(client.exchange(get(path)).status()).isEqualTo(200);
            gateway.setCatalogueFull(true);
            Response full = client.exchange(get(path));
            assertThat(full.status()).isEqualTo(status);
            assertThat(full.body()).contains("\"ready\":true,\"writable\":false", "nothing can be added");
        } finally {
            gateway.setCatalogueFull(false);
        }
    }

    @Test
    void metersCountTheBytesOfBodiesAlsoInChunks() throws IOException {
        try (RawClient client = client()) {
            double sentBefore = bytes("anvil.s3.sent", "GetObject");
            double receivedBefore = bytes("anvil.s3.received", "PutObject");
            int total = 0;
            for (int size : new int[] {100, 1_988_895, (2 << 20) + 100}) {
                client.send(signed("PUT", "/photos/sized", "Transfer-Encoding: chunked\r\n"));
                client.send(Integer.toHexString(size) + "\r\n" + "x".repeat(size) + "\r\n0\r\n\r\n");
                assertThat(client.receive(false).status()).isEqualTo(200);
                assertThat(client.exchange(signed("GET", "/photos/sized", "")).body())
                        .hasSize(size);
                total += size;
            }
            int error =
                    client.exchange(signed("GET", "/photos/missing", "")).body().length();
            // The server answers the next request on the connection after it has recorded the previous one.
            assertThat(client.exchange(get("/ready")).status()).isEqualTo(200);

            assertThat(bytes("anvil.s3.sent", "GetObject") - sentBefore).isEqualTo(total + error);
            assertThat(bytes("anvil.s3.received", "PutObject") - receivedBefore).isEqualTo(total);
        }
    }

    private double bytes(String meter, String operation) {
        return gateway.meters().find(meter).tag("operation", operation).counters().stream()
                .mapToDouble(Counter::count)
                .sum();
    }

    @Test
    void acceptsHundredsOfHeadersAndNamesTheLimit() throws IOException {
        try (RawClient client = client()) {
            String fields = "Content-Length: 0\r\n" + "x-note: a\r\n".repeat(450);
            assertThat(client.exchange(signed("PUT", "/photos/k", fields)).status())
                    .isEqualTo(200);
            assertThat(client.exchange(signed("PUT", "/photos/k", fields + "x-note: a\r\n".repeat(50)))
                            .body())
                    .contains("more than 500 headers");
        }
    }

    @Test
    void http10KeepsItsConnectionOnlyIfItAsks() throws IOException {
        try (RawClient client = client()) {
            assertThat(client.exchange("GET /ready HTTP/1.0\r\nConnection: keep-alive\r\n\r\n")
                            .header("Connection"))
                    .isEqualTo("keep-alive");
            assertThat(client.exchange("GET /ready HTTP/1.0\r\n\r\n").header("Date"))
                    .endsWith(" GMT");
            assertThat(client.isEnded()).isTrue();
        }
    }

    @Test
    void answersTheLivenessCheck() throws IOException {
        try (RawClient client = client()) {
            assertThat(client.exchange(get("/"))).satisfies(response -> {
                assertThat(response.status()).isEqualTo(200);
                assertThat(response.header("Content-Type")).startsWith("text/plain");
            });
            assertThat(client.exchange(get("/ready")).body())
                    .isEqualTo("{\"ready\":true,\"writable\":true,\"reasons\":[]}\n");
            assertThat(client.exchange(get("/minio/health/live")).status()).isEqualTo(200);
            assertThat(client.exchange(get("/minio/health/cluster")).status()).isEqualTo(200);
            assertThat(client.exchange(get("/minio/health/other")).status()).isNotEqualTo(200);
            assertThat(client.exchange("HEAD / HTTP/1.1\r\nHost: localhost\r\n\r\n")
                            .status())
                    .isEqualTo(200);
        }
    }

    @Test
    void readinessPathIsNotABucket() throws IOException {
        try (RawClient client = client()) {
            Response refused = client.exchange(signed("PUT", "/ready", ""));
            assertThat(refused.status()).isEqualTo(400);
            assertThat(refused.body())
                    .contains("<Code>InvalidBucketName</Code>")
                    .contains("/ready is the path of the readiness check");
        }
    }

    @Test
    void errorsAreS3Documents() throws IOException {
        try (RawClient client = client()) {
            Response response = client.exchange("DELETE /photos/a%20b HTTP/1.1\r\nHost: localhost\r\n\r\n");
            assertThat(response.status()).isEqualTo(403);
            assertThat(response.header("Content-Type")).isEqualTo("application/xml");
            assertThat(response.body())
                    .startsWith("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<Error><Code>AccessDenied</Code>")
                    .contains("<Resource>/photos/a%20b</Resource>")
                    .contains("<RequestId>" + response.header("x-amz-request-id") + "</RequestId>")
                    .contains("<HostId>" + response.header("x-amz-id-2") + "</HostId>");
        }
    }

    @Test
    void headErrorsHaveNoDocument() throws IOException {
        try (RawClient client = client()) {
            Response missing = client.exchange(signed("HEAD", "/photos/nothing", ""));
            assertThat(missing.status()).isEqualTo(404);
            assertThat(client.exchange(get("/ready")).status()).isEqualTo(200);
        }
    }

    @Test
    void errorsRevealNoInternals() throws IOException {
        try (RawClient client = client()) {
            Response response = client.exchange(signed("GET", "/photos/secret-failure", ""));
            assertThat(response.status()).isEqualTo(500);
            assertThat(response.body()).contains("<Code>InternalError</Code>").doesNotContain("hunter2");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "PATCH, /photos/k, 405, MethodNotAllowed",
        "GET, /Photos, 400, InvalidBucketName",
        "GET, /ab, 400, InvalidBucketName"
    })
    void refusesUnknownMethodsAndInvalidBucketNames(String method, String path, int status, String code)
            throws IOException {
        try (RawClient client = client()) {
            Response response =
                    client.exchange(method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n");
            assertThat(response.status()).isEqualTo(status);
            assertThat(response.body()).contains("<Code>" + code + "</Code>");
        }
    }

    @Test
    void keepsTheConnectionAfterASmallRefusal() throws IOException {
        try (RawClient client = client()) {
            Response refused = client.exchange(signed(READER, "PUT", "/photos/k", "Content-Length: 5\r\n") + "hello");
            assertThat(refused.status()).isEqualTo(403);
            Response next = client.exchange(signed("PUT", "/photos/k", "Content-Length: 5\r\n") + "hello");
            assertThat(next.status()).isEqualTo(200);
            assertThat(next.header("ETag")).isEqualTo("\"5d41402abc4b2a76b9719d911017c592\"");
        }
    }

    @Test
    void failureDuringAResponseClosesTheConnection() throws IOException {
        try (RawClient client = client()) {
            byte[] body = new byte[2_000_000];
            client.send(signed("PUT", "/photos/breaks", "Content-Length: " + body.length + "\r\n"));
            client.send(body);
            assertThat(client.receive(false).status()).isEqualTo(200);
        }
        try (RawClient client = client()) {
            assertThatThrownBy(() -> client.exchange(signed("GET", "/photos/breaks", "")))
                    .isInstanceOfAny(EOFException.class, SocketException.class);
        }
    }

    @Test
    void unreadableObjectIsAnError() throws IOException {
        try (RawClient client = client()) {
            String put = signed("PUT", "/photos/unreadable", "Content-Length: 5\r\nContent-Type: text/x\r\n");
            assertThat(client.exchange(put + "hello").status()).isEqualTo(200);
            Response response = client.exchange(signed("GET", "/photos/unreadable", ""));
            assertThat(response.status()).isEqualTo(503);
            assertThat(response.header("Content-Type")).isEqualTo("application/xml");
            assertThat(response.header("x-amz-request-id")).isNotEmpty();
            assertThat(response.body())
                    .contains("<Code>ServiceUnavailable</Code>", "Too few drives of this object", "</Error>")
                    .doesNotContain("3 are left");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/photos/a//b",
                "/photos//a",
                "/photos/a/",
                "/photos/a%2Fb",
                "/photos/a%2F%2Fb",
                "/photos/a+b",
                "/photos/a;b",
                "/photos/a:b@c",
                "/photos/a/../b",
                "/photos/%5C",
                "/photos/a%25b",
                "/photos/x%20",
                "/photos/%E2%98%83",
                "/photos/~a!b*c'(d)"
            })
    void keepsKeysExactly(String path) throws IOException {
        String key = URLDecoder.decode(path.substring("/photos/".length()).replace("+", "%2B"), StandardCharsets.UTF_8);
        String canonical = "/photos/" + UrlEncoding.encodePath(key);
        String request =
                signed("PUT", canonical, "Content-Length: 1\r\n").replaceFirst(" \\S+ HTTP", " " + path + " HTTP");
        try (RawClient client = client()) {
            assertThat(client.exchange(request + "x").status()).isEqualTo(200);
            assertThat(gateway.store().object("photos", key)).isNotNull();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/photos/%zz", "/photos/%ff", "/photos/%", "/photos/k?a=%zz"})
    void refusesPathsWithInvalidUtf8(String path) throws IOException {
        try (RawClient client = client()) {
            assertThat(client.exchange(get(path)).status()).isEqualTo(400);
        }
    }

    @Test
    void returnsHeadersUnchanged() throws IOException {
        String type = "text/plain; charset=UTF-8; x=\"y z\"";
        String head = signed("PUT", "/photos/headers", "Content-Length: 1\r\nContent-Type: " + type + "\r\n");
        try (RawClient client = client()) {
            assertThat(client.exchange(head + "x").status()).isEqualTo(200);
            assertThat(client.exchange(signed("GET", "/photos/headers", "")).header("Content-Type"))
                    .isEqualTo(type);
        }
    }

    @Test
    void returnsLongHeaders() throws IOException {
        String type = "text/plain; x=" + "a".repeat(20_000);
        String head = signed("PUT", "/photos/long", "Content-Length: 1\r\nContent-Type: " + type + "\r\n");
        try (RawClient client = client()) {
            assertThat(client.exchange(head + "x").status()).isEqualTo(200);
            for (String method : List.of("GET", "HEAD")) {
                Response response = client.exchange(signed(method, "/photos/long", ""));
                assertThat(response.status()).isEqualTo(200);
                assertThat(response.header("Content-Type")).isEqualTo(type);
            }
        }
    }

    @Test
    void answersCorsRequests() throws IOException {
        gateway.store()
                .addBucket(
                        "pages",
                        TenantId.create(),
                        Map.of(
                                "cors",
                                "<CORSConfiguration><CORSRule><AllowedOrigin>http://*.example</AllowedOrigin>"
                                        + "<AllowedMethod>PUT</AllowedMethod></CORSRule></CORSConfiguration>"));
        String origin = "Host: localhost\r\nOrigin: http://a.example\r\n";
        String method = "Access-Control-Request-Method: PUT\r\n";
        try (RawClient client = client()) {
            Response preflight =
                    client.exchange("OPTIONS /pages/k?X-Amz-Signature=0 HTTP/1.1\r\n" + origin + method + "\r\n");
            assertThat(preflight.status()).isEqualTo(200);
            assertThat(preflight.header("Access-Control-Allow-Origin")).isEqualTo("http://a.example");
            Response refused = client.exchange("PUT /pages/k HTTP/1.1\r\nContent-Length: 0\r\n" + origin + "\r\n");
            assertThat(refused.status()).isEqualTo(403);
            assertThat(refused.header("Access-Control-Allow-Origin")).isEqualTo("http://a.example");
            assertThat(client.exchange("OPTIONS /photos HTTP/1.1\r\n" + origin + method + "\r\n")
                            .body())
                    .contains("<Code>AccessForbidden</Code>", "CORS is not enabled");
        }
        for (String incomplete : List.of(origin, "Host: localhost\r\n" + method)) {
            try (RawClient client = client()) {
                assertThat(client.exchange("OPTIONS /pages/k HTTP/1.1\r\n" + incomplete + "\r\n")
                                .status())
                        .isEqualTo(400);
            }
        }
    }

    @Test
    void knowsTheClientAddress() throws IOException {
        try (RawClient client = connect("127.0.0.7")) {
            assertThat(client.exchange(signed("PUT", "/photos/from", "Content-Length: 1\r\n") + "x")
                            .status())
                    .isEqualTo(200);
            assertThat(Objects.requireNonNull(gateway.store().object("photos", "from"))
                            .client())
                    .isEqualTo("127.0.0.7");
        }
    }

    @Test
    void servesManyConnectionsWhoseFirstBytesArriveSeparately() throws IOException {
        List<RawClient> clients = new ArrayList<>();
        try {
            for (int i = 0; i < 50; i++) {
                clients.add(client());
            }
            for (RawClient client : clients) {
                // Sent in pieces, so that the first four bytes arrive separately.
                client.send("GE");
                client.send("T /ready HT");
                client.send("TP/1.1\r\nHost: localhost\r\n\r\n");
            }
            for (RawClient client : clients) {
                assertThat(client.receive(false).status()).isEqualTo(200);
            }
        } finally {
            for (RawClient client : clients) {
                client.close();
            }
        }
    }

    @Test
    void measuresRequests() throws Exception {
        try (RawClient client = client()) {
            client.exchange(signed("GET", "/photos/nothing", ""));
        }
        try (HttpClient http = HttpClient.newHttpClient()) {
            String metrics = http.send(
                            HttpRequest.newBuilder(URI.create(
                                            "http://127.0.0.1:" + gateway.managementPort() + "/actuator/prometheus"))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
            assertThat(metrics)
                    .contains(
                            "anvil_s3_requests_seconds_count{code=\"NoSuchKey\",operation=\"GetObject\",status=\"404\"}");
        }
    }

    RawClient client() throws IOException {
        return connect("127.0.0.1");
    }

    static String get(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
    }

    static String signed(String method, String path, String headers) {
        return signed(KEY, method, path, headers);
    }

    static String signed(String key, String method, String path, String headers) {
        return RawClient.signed(method, "localhost", path, key, SECRET, headers);
    }
}
