package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.anvil.api.v1.BucketServiceGrpc;
import dev.anvil.api.v1.ListBucketsRequest;
import dev.anvil.api.v1.ListBucketsResponse;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.TlsRecordClient;
import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import java.io.DataInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Both ports of a gateway use TLS, and renewed certificate files are loaded. */
@RunsIn(Level.CI)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TlsIT {
    private static final String KEY = "ANVILTLSACCESSKEY000";
    private static final String SECRET = "secretsecretsecretsecretsecretsecret0000";
    private static final String BIG = "x".repeat(300_000);

    @TempDir
    static Path folder;

    private static SelfSigned first;
    private static TestGateway gateway;

    @BeforeAll
    static void start() throws Exception {
        first = SelfSigned.write(folder);
        gateway = TestGateway.start(
                // No setting may weaken TLS.
                "--anvil.local-plaintext=true",
                "--ANVIL_TLS_CERTIFICATE=" + folder.resolve("certificate.pem"),
                "--ANVIL_TLS_KEY=" + folder.resolve("key.pem"));
        Credential user = gateway.store().addUser(KEY, SECRET, "*|*");
        gateway.store().addBucket("photos", user.tenant().id());
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    /** A large head shares its last record with the body. */
    @ParameterizedTest
    @CsvSource({"TLSv1.2, 1", "TLSv1.3, 1", "TLSv1.3, 30000"})
    @Order(1)
    void recordsArriveUnchanged(String protocol, int padding) throws Exception {
        SSLSocket socket = (SSLSocket) first.context().getSocketFactory().createSocket();
        socket.setEnabledProtocols(new String[] {protocol});
        String body = "0123456789a".repeat(500_000);
        String headers = "X-Padding: " + "p".repeat(padding) + "\r\nContent-Length: " + body.length() + "\r\n";
        try (RawClient client = new RawClient(socket, gateway.s3Port(), "127.0.0.1")) {
            assertThat(client.exchange(signed("PUT", headers) + body).status()).isEqualTo(200);
            assertThat(client.exchange(signed("GET", "")).body().equals(body)).isTrue();
        }
    }

    /** The server keeps the beginning of a record in a pooled buffer, next to those of other connections. */
    @ParameterizedTest
    @ValueSource(strings = {"TLS_AES_128_GCM_SHA256", "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"})
    @Order(2)
    void corruptRecordEndsOnlyItsOwnConnection(String cipherSuite) throws Exception {
        SSLContext context = first.context();
        byte[] request = "HEAD /ready HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
        for (int port : new int[] {gateway.s3Port(), gateway.apiPort()}) {
            Map<TlsRecordClient, byte[]> waiting = new LinkedHashMap<>();
            try {
                for (int i = 0; i < 12; i++) {
                    TlsRecordClient client = new TlsRecordClient(context, port, cipherSuite);
                    byte[] one = client.encrypt(request);
                    byte[] two = client.encrypt(request);
                    waiting.put(client, two);
                    byte[] both = ByteBuffer.allocate(one.length + two.length)
                            .put(one)
                            .put(two)
                            .array();
                    // The first response shows that the server has also read the beginning of the second record.
                    client.send(both, 0, both.length - 1);
                    assertThat(responseHead(client)).startsWith("HTTP/1.1 200");
                }
                for (int i = 0; i < 8; i++) {
                    try (TlsRecordClient stranger = new TlsRecordClient(context, port, cipherSuite)) {
                        stranger.sendCorruptRecord(new byte[16_000]);
                    }
                }
                for (var client : waiting.entrySet()) {
                    byte[] record = client.getValue();
                    client.getKey().send(record, record.length - 1, record.length);
                    assertThat(responseHead(client.getKey())).startsWith("HTTP/1.1 200");
                }
            } finally {
                for (TlsRecordClient client : waiting.keySet()) {
                    client.close();
                }
            }
        }
    }

    private static String responseHead(TlsRecordClient client) throws IOException {
        DataInputStream in = new DataInputStream(client.input());
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readByte());
        }
        return head.toString();
    }

    private static String signed(String method, String headers) {
        return RawClient.signed(method, "127.0.0.1", "/photos/records", KEY, SECRET, headers);
    }

    @Test
    void servesS3AndGrpcOverTlsWithRenewedFiles() throws Exception {
        assertRenegotiationIsRefused();
        try (HttpClient http = HttpClient.newBuilder()
                .sslContext(first.context())
                .connectTimeout(Duration.ofSeconds(10))
                .build()) {
            for (int port : new int[] {gateway.s3Port(), gateway.apiPort()}) {
                assertThat(get(http, port, "/ready").statusCode()).isEqualTo(200);
                // Sends more than the buffer size, and gets a response.
                HttpResponse<String> refused = http.send(
                        HttpRequest.newBuilder(uri(port, "/photos/big"))
                                .PUT(HttpRequest.BodyPublishers.ofString(BIG))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
                assertThat(refused.statusCode()).isEqualTo(403);
                assertThat(refused.body()).contains("AccessDenied");
            }
            for (int port : new int[] {gateway.s3Port(), gateway.apiPort()}) {
                try (RawClient plain = new RawClient(port)) {
                    RawClient.Response refused = plain.exchange("GET /ready HTTP/1.1\r\nHost: x\r\n\r\n");
                    assertThat(refused.status()).isEqualTo(400);
                    assertThat(refused.body()).contains("This port requires TLS");
                    assertThat(plain.isEnded()).isTrue();
                }
            }
            assertThat(http.send(
                                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + gateway.managementPort()
                                                    + "/actuator/prometheus"))
                                            .build(),
                                    HttpResponse.BodyHandlers.ofString())
                            .body())
                    .contains("ssl_chain_expiry_seconds{");
            ManagedChannel channel = NettyChannelBuilder.forAddress("localhost", gateway.apiPort())
                    .sslContext(GrpcSslContexts.forClient()
                            .trustManager(first.trust())
                            .build())
                    .build();
            try {
                listBuckets(channel);
                SelfSigned second = SelfSigned.write(folder);
                until(gateway.s3Port(), second);
                until(gateway.apiPort(), second);
                // Clients that trust only the first certificate cannot connect any more. Existing connections are kept.
                assertThatThrownBy(() -> serial(gateway.s3Port(), first.context()))
                        .isInstanceOf(SSLHandshakeException.class);
                listBuckets(channel);
                // An incomplete renewal is ignored.
                breakTheCertificate();
                assertThat(serial(gateway.apiPort(), second.context()))
                        .isEqualTo(second.certificate().getSerialNumber());
            } finally {
                channel.shutdownNow();
            }
        }
    }

    @Test
    void refusesACertificateWithoutItsKey() {
        assertThatThrownBy(() -> TestGateway.start("--ANVIL_TLS_CERTIFICATE=" + folder.resolve("certificate.pem")))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageContaining("ANVIL_TLS_KEY");
    }

    private static void assertRenegotiationIsRefused() throws Exception {
        try (SSLSocket tls =
                (SSLSocket) first.context().getSocketFactory().createSocket("localhost", gateway.apiPort())) {
            tls.setEnabledProtocols(new String[] {"TLSv1.2"});
            tls.setSoTimeout(10_000);
            tls.startHandshake();
            assertThatThrownBy(() -> {
                        tls.startHandshake();
                        var _ = new DataInputStream(tls.getInputStream()).readByte();
                    })
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(SocketTimeoutException.class);
        }
    }

    private static void listBuckets(ManagedChannel channel) {
        ListBucketsResponse answer = BucketServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(20, TimeUnit.SECONDS)
                .listBuckets(
                        ListBucketsRequest.newBuilder().setPageToken("echo").build());
        assertThat(answer.getNextPageToken()).isEqualTo("echo");
        assertThat(answer.getMayCreate())
                .as("the service knows that the call uses TLS")
                .isTrue();
    }

    private static URI uri(int port, String path) {
        return URI.create("https://localhost:" + port + path);
    }

    private static HttpResponse<String> get(HttpClient http, int port, String path) throws Exception {
        return http.send(HttpRequest.newBuilder(uri(port, path)).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Returns the serial number of the certificate for a new connection. */
    private static BigInteger serial(int port, SSLContext trusting) throws IOException {
        try (Socket socket = trusting.getSocketFactory().createSocket("localhost", port)) {
            SSLSocket tls = (SSLSocket) socket;
            tls.setSoTimeout(10_000);
            tls.startHandshake();
            return ((X509Certificate) tls.getSession().getPeerCertificates()[0]).getSerialNumber();
        }
    }

    private static void until(int port, SelfSigned expected) {
        await().pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsInstanceOf(SSLHandshakeException.class)
                .until(() -> serial(port, expected.context())
                        .equals(expected.certificate().getSerialNumber()));
    }

    /** Returns when the gateway has tried to load the file, and has logged the failure. */
    private static void breakTheCertificate() throws IOException {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        root.addAppender(log);
        try {
            Files.writeString(folder.resolve("certificate.pem"), "no certificate");
            await().until(() -> log.list.stream()
                    .anyMatch(event ->
                            event.getThreadName().equals("ssl-bundle-watcher") && event.getThrowableProxy() != null));
        } finally {
            root.detachAppender(log);
        }
    }
}
