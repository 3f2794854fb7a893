package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.api.v1.BucketServiceGrpc;
import dev.anvil.api.v1.ListBucketsRequest;
import dev.anvil.gateway.protocol.http.RawClient.Response;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the contract on each port. The tests of this class concern what a proxy decides or answers by itself. */
@ParameterizedClass(name = "shared port: {0}, TLS: {1}")
@CsvSource({"false, false", "true, false", "false, true", "true, true"})
@SuppressWarnings("NullAway.Init") // The static fields are set before all tests.
class WireIT extends WireContract {
    @TempDir
    static Path folder;

    private static SSLContext context;
    private static TestGateway plainGateway;
    private static TestGateway tlsGateway;

    private final boolean sharedPort;
    private final boolean tls;

    WireIT(boolean sharedPort, boolean tls) {
        super(tls ? tlsGateway : plainGateway);
        this.sharedPort = sharedPort;
        this.tls = tls;
    }

    @BeforeAll
    static void start() throws Exception {
        context = SelfSigned.write(folder).context();
        plainGateway = startGateway();
        tlsGateway = startGateway(
                "--ANVIL_TLS_CERTIFICATE=" + folder.resolve("certificate.pem"),
                "--ANVIL_TLS_KEY=" + folder.resolve("key.pem"));
    }

    @AfterAll
    static void stop() {
        plainGateway.close();
        tlsGateway.close();
    }

    @Override
    RawClient connect(String from) throws IOException {
        Socket socket = tls ? context.getSocketFactory().createSocket() : new Socket();
        return new RawClient(socket, sharedPort ? gateway.apiPort() : gateway.s3Port(), from);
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
                "GET /b/%00 HTTP/1.1\r\nHost: localhost\r\n\r\n",
                "GET /b/%zz HTTP/1.1\r\nHost: localhost\r\n\r\n",
                "GET /../../b HTTP/1.1\r\nHost: localhost\r\n\r\n",
                "GET /b/\u00fc HTTP/1.1\r\nHost: localhost\r\n\r\n",
                "GET /b HTTP/1.1\r\n\r\n",
                "G(T /b HTTP/1.1\r\nHost: localhost\r\n\r\n",
                "PUT /b/k HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\n"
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
                    client.exchange("GET /b HTTP/1.1\r\nHost: localhost\r\nX-Big: " + "a".repeat(40_000) + "\r\n\r\n");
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
}
