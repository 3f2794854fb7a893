package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.api.v1.BucketServiceGrpc;
import dev.anvil.api.v1.ListBucketsRequest;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.protocol.http.RawClient.Response;
import dev.anvil.model.TenantId;
import dev.anvil.s3.xml.UrlEncoding;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.micrometer.core.instrument.Counter;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The exact bytes of requests and responses that clients and proxies depend on, on each port. */
@ParameterizedClass(name = "shared port: {0}, TLS: {1}")
@CsvSource({"false, false", "true, false", "false, true", "true, true"})
@SuppressWarnings("NullAway.Init") // The static fields are set before all tests.
class WireIT {
    private static final String KEY = "ANVILWIREACCESSKEY00";
    private static final String READER = "ANVILREADERACCESSKEY";
    private static final String SECRET = "secretsecretsecretsecretsecretsecret0000";

    @TempDir
    static Path folder;

    private static SelfSigned certificate;
    private static TestGateway plainGateway;
    private static TestGateway tlsGateway;

    private final boolean sharedPort;
    private final boolean tls;
    private final TestGateway gateway;

    WireIT(boolean sharedPort, boolean tls) {
        this.sharedPort = sharedPort;
        this.tls = tls;
        this.gateway = tls ? tlsGateway : plainGateway;
    }

    @BeforeAll
    static void start() throws Exception {
        certificate = SelfSigned.write(folder);
        plainGateway = withUsers(TestGateway.start());
        tlsGateway = withUsers(TestGateway.start(
                "--ANVIL_TLS_CERTIFICATE=" + folder.resolve("certificate.pem"),
                "--ANVIL_TLS_KEY=" + folder.resolve("key.pem")));
    }

    private static TestGateway withUsers(TestGateway started) {
        Credential user = started.store().addUser(KEY, SECRET, "*|*");
        started.store().addUser(READER, SECRET, "object:read|*");
        started.store().addBucket("photos", user.tenant().id());
        return started;
    }

    @AfterAll
    static void stop() {
        plainGateway.close();
        tlsGateway.close();
    }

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
    void clientThatClosesItsOutputGetsItsResponse() throws IOException {
        try (RawClient client = client()) {
            client.send(signed("PUT", "/photos/half-closed", "Content-Length: 5\r\n") + "hello");
            client.closeOutput();
            assertThat(client.receive(false).status()).isEqualTo(200);
            assertThat(client.isEnded()).isTrue();
        }
    }

    @Test
    void cancelledUploadIsNotCountedAsATimeout() throws IOException {
        try (RawClient client = client()) {
            client.send(signed("PUT", "/photos/cancelled", "Content-Length: 5\r\n") + "he");
            client.closeOutput();
            assertThat(client.receive(false).body()).contains("<Code>IncompleteBody</Code>");
        }
        assertThat(gateway.meters()
                        .find("anvil.s3.requests")
                        .tags("status", "499", "code", "ClientDisconnected")
                        .timer())
                .isNotNull();
        assertThat(gateway.store().object("photos", "cancelled")).isNull();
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
            assertThat(client.exchange("HEAD / HTTP/1.1\r\nHost: x\r\n\r\n").status())
                    .isEqualTo(200);
        }
    }

    @Test
    void rootOfAVirtualHostIsTheBucket() throws IOException {
        try (RawClient client = client()) {
            Response listing = client.exchange("GET / HTTP/1.1\r\nHost: photos." + TestGateway.DOMAIN + "\r\n\r\n");
            assertThat(listing.status()).isEqualTo(403);
        }
    }

    @Test
    void s3ControlNamesItsBucketByTheArnAndHasItsOwnErrorDocument() throws IOException {
        try (RawClient client = client()) {
            String request = "GET /v20180820/tags/arn%3Aaws%3As3%3A%3A%3Amissing HTTP/1.1\r\nHost: photos."
                    + TestGateway.DOMAIN + "\r\n";
            assertThat(client.exchange(request + "x-amz-account-id: photos\r\n\r\n")
                            .body())
                    .contains("<ErrorResponse><Error><Code>NoSuchBucket</Code>", "<BucketName>missing<");
            assertThat(client.exchange(request + "\r\n").body())
                    .contains("<Key>v20180820/tags/")
                    .doesNotContain("ErrorResponse");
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
                    client.exchange(method + " " + path + " HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n");
            assertThat(response.status()).isEqualTo(status);
            assertThat(response.body()).contains("<Code>" + code + "</Code>");
        }
    }

    @Test
    void refusalArrivesBeforeTheBodyIsSent() throws IOException {
        long before = gateway.store().bodyBytesRead.get();
        try (RawClient client = client()) {
            Response response = client.exchange(
                    signed(READER, "PUT", "/photos/k", "Content-Length: 300000000\r\nExpect: 100-continue\r\n"));
            assertThat(response.status()).isEqualTo(403);
            assertThat(response.reason()).isEqualTo("Forbidden");
            assertThat(response.body()).contains("<Code>AccessDenied</Code>");
            assertThat(response.header("Connection")).isEqualTo("close");
            assertThat(client.isEnded()).isTrue();
        }
        assertThat(gateway.store().bodyBytesRead).hasValue(before);
    }

    @Test
    void refusesALargeBodyWithoutReadingIt() throws IOException {
        long before = gateway.store().bodyBytesRead.get();
        try (RawClient client = client()) {
            client.send(signed(READER, "PUT", "/photos/k", "Content-Length: 300000000\r\n"));
            int sent = sendUntilTheServerStops(client);
            assertThat(sent).isLessThan(300);
            Response response = client.receive(false);
            assertThat(response.status()).isEqualTo(403);
            assertThat(response.header("Connection")).isEqualTo("close");
        }
        assertThat(gateway.store().bodyBytesRead).hasValue(before);
    }

    private static int sendUntilTheServerStops(RawClient client) {
        byte[] megabyte = new byte[1_000_000];
        for (int sent = 0; sent < 300; sent++) {
            try {
                client.send(megabyte);
            } catch (IOException _) {
                return sent;
            }
        }
        return 300;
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
    void sendsContinueWhenExpected() throws IOException {
        try (RawClient client = client()) {
            client.send(signed("PUT", "/photos/waiting", "Content-Length: 5\r\nExpect: 100-continue\r\n"));
            Response goOn = client.receive(false);
            assertThat(goOn.status()).isEqualTo(100);
            assertThat(goOn.reason())
                    .as("boto3 takes a status line without a reason for the end")
                    .isEqualTo("Continue");
            client.send("hello");
            assertThat(client.receive(false).status()).isEqualTo(200);
            assertThat(client.exchange(get("/ready")).status()).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"200", "", "something-else"})
    void ignoresUnknownExpectations(String expected) throws IOException {
        try (RawClient client = client()) {
            String put = signed("PUT", "/photos/expecting", "Content-Length: 5\r\nExpect: " + expected + "\r\n");
            assertThat(client.exchange(put + "hello").status()).isEqualTo(200);
            assertThat(client.exchange(get("/ready")).status()).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-1", "five"})
    void refusesAnInvalidLength(String length) throws IOException {
        try (RawClient client = client()) {
            assertThat(client.exchange(signed("PUT", "/photos/k", "Content-Length: " + length + "\r\n"))
                            .status())
                    .isEqualTo(400);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /b/%00 HTTP/1.1\r\nHost: x\r\n\r\n",
                "GET /b/%zz HTTP/1.1\r\nHost: x\r\n\r\n",
                "GET /../../b HTTP/1.1\r\nHost: x\r\n\r\n",
                "GET /b/\u00fc HTTP/1.1\r\nHost: x\r\n\r\n",
                "GET /b HTTP/1.1\r\n\r\n",
                "G(T /b HTTP/1.1\r\nHost: x\r\n\r\n",
                "PUT /b/k HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\n"
            })
    void malformedRequestsGetAnS3Document(String request) throws IOException {
        try (RawClient client = client()) {
            Response response = client.exchange(request);
            assertThat(response.status()).isEqualTo(400);
            assertThat(response.header("content-type")).startsWith("application/xml");
            assertThat(response.body())
                    .contains("<Code>BadRequest</Code>")
                    .contains("<RequestId>" + response.header("x-amz-request-id") + "</RequestId>");
        }
    }

    @Test
    void refusesOversizedHeadersWithADocument() throws IOException {
        try (RawClient client = client()) {
            Response response =
                    client.exchange("GET /b HTTP/1.1\r\nHost: x\r\nX-Big: " + "a".repeat(40_000) + "\r\n\r\n");
            assertThat(response.status()).isEqualTo(400);
            assertThat(response.body()).contains("<Code>BadRequest</Code>");
        }
    }

    @Test
    void requiresAContentLength() throws IOException {
        try (RawClient client = client()) {
            Response none = client.exchange(signed("PUT", "/photos/k", ""));
            assertThat(none.status()).isEqualTo(411);
            assertThat(none.body()).contains("<Code>MissingContentLength</Code>");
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
    void bucketNameMayBeInTheHost() throws IOException {
        try (RawClient client = client()) {
            String host = "photos." + TestGateway.DOMAIN + ":" + gateway.s3Port();
            String put = RawClient.signed("PUT", host, "//by/host", KEY, SECRET, "Content-Length: 1\r\n");
            assertThat(client.exchange(put + "x").status()).isEqualTo(200);
            assertThat(gateway.store().object("photos", "/by/host")).isNotNull();
            String elsewhere = "nowhere." + TestGateway.DOMAIN;
            assertThat(client.exchange(RawClient.signed("GET", elsewhere, "/k", KEY, SECRET, ""))
                            .body())
                    .contains("<Code>NoSuchBucket</Code>");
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
        String origin = "Host: x\r\nOrigin: http://a.example\r\n";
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
        for (String incomplete : List.of(origin, "Host: x\r\n" + method)) {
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
    void servesGrpcOnTheSharedPort() throws Exception {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", plainGateway.apiPort())
                .usePlaintext()
                .maxInboundMessageSize(8 << 20)
                .build();
        try {
            String longToken = "x".repeat(TestGateway.MAX_CALL_BYTES - 100);
            assertThat(BucketServiceGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(20, TimeUnit.SECONDS)
                            .listBuckets(ListBucketsRequest.newBuilder()
                                    .setPageToken(longToken)
                                    .build())
                            .getNextPageToken())
                    .isEqualTo(longToken);
        } finally {
            channel.shutdownNow().awaitTermination(10, TimeUnit.SECONDS);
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
                client.send("TP/1.1\r\nHost: x\r\n\r\n");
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
    void headersThatDoNotFitIntoAResponseResultInAnError() throws IOException {
        // These bytes are Latin-1. In the response they are UTF-8, and twice as many.
        String headers = "Content-Length: 0\r\nContent-Type: " + "\u00e4".repeat(32_300) + "\r\n";
        try (RawClient client = client()) {
            client.send(signed("PUT", "/photos/wide", headers).getBytes(StandardCharsets.ISO_8859_1));
            assertThat(client.receive(false).status()).isEqualTo(200);

            Response response = client.exchange(signed("GET", "/photos/wide", ""));

            assertThat(response.status()).isEqualTo(400);
            assertThat(response.body()).contains("The headers of the response would have");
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

    static Stream<String> invalidEndsOfChunkedBodies() {
        return Stream.of(
                "0\r\n" + "a:\r\n".repeat(10_000),
                "0\r\na: " + "b".repeat(20_000) + "\r\n",
                "0\r\na b\r\n",
                "1\r\naXX",
                "no size\r\n");
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("invalidEndsOfChunkedBodies")
    void invalidChunksAndTrailersAreErrorsOfTheClient(String end) throws IOException {
        try (RawClient client = client()) {
            RawClient.Response response = client.exchange(
                    signed("PUT", "/photos/trailers", "Transfer-Encoding: chunked\r\n") + "1\r\na\r\n" + end + "\r\n");

            assertThat(response.status()).isEqualTo(400);
            assertThat(response.body()).contains("<Code>BadRequest</Code>");
            assertThat(client.isEnded()).isTrue();
            assertThat(gateway.store().object("photos", "trailers")).isNull();
        }
    }

    private RawClient client() throws IOException {
        return connect("127.0.0.1");
    }

    private RawClient connect(String from) throws IOException {
        try {
            Socket socket = tls ? certificate.context().getSocketFactory().createSocket() : new Socket();
            return new RawClient(socket, sharedPort ? gateway.apiPort() : gateway.s3Port(), from);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String get(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: x\r\n\r\n";
    }

    private static String signed(String method, String path, String headers) {
        return signed(KEY, method, path, headers);
    }

    private static String signed(String key, String method, String path, String headers) {
        return RawClient.signed(method, "127.0.0.1", path, key, SECRET, headers);
    }
}
