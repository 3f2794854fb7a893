package dev.anvil.gateway.protocol.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.ClientIdentity;
import dev.anvil.gateway.security.admission.Demand;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which permits requests and their responses take. */
@RunsIn(Level.CI)
class AdmissionIT {
    private static final int PERMITS = 16;
    private static final int MEBIBYTE = 1 << 20;
    private static final String FORM = "POST /public HTTP/1.1\r\nContent-Type: multipart/form-data; boundary=x\r\n";
    private static final String SIGN_IN = "POST / HTTP/1.1\r\nContent-Type: application/x-www-form-urlencoded\r\n";
    private static final String GET_DOCUMENT = "GET /public?tagging HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";
    private static final String KEY = "ANVILPLACESACCESSKEY";
    private static final String SECRET = "secret";
    private static TestGateway gateway;
    private static Credential user;

    private final List<RawClient> clients = new ArrayList<>();

    @BeforeAll
    static void start() {
        gateway = TestGateway.start("--anvil.max-requests=" + PERMITS, "--anvil.user-requests-per-second=10");
        user = gateway.store().addUser(KEY, SECRET, "*|*");
        gateway.store().addBucket("public", user.tenant().id(), Map.of("policy", """
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*", "Action": "s3:*",
                "Resource": ["arn:aws:s3:::public", "arn:aws:s3:::public/*"]}]}"""));
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @AfterEach
    void allPermitsAreReleased() throws IOException {
        for (RawClient client : clients) {
            client.close();
        }
        await().until(() -> requests("active") + requests("waiting") == 0);
    }

    static Stream<IntFunction<S3Response>> documents() {
        return Stream.of(
                size -> S3Response.ok().text("x".repeat(size)),
                size -> S3Response.ok().xml(xml -> xml.element("Large", "x".repeat(size))));
    }

    @ParameterizedTest
    @MethodSource("documents")
    void anUnreadResponseHasPermitsForItsSize(IntFunction<S3Response> document) throws IOException {
        gateway.store().tagging = document.apply(11 * MEBIBYTE);

        RawClient client = send(GET_DOCUMENT);

        await().until(() -> requests("active") == 8);
        assertThat(client.receive(false).body().length()).isGreaterThanOrEqualTo(11 * MEBIBYTE);
    }

    @ParameterizedTest
    @ValueSource(strings = {FORM, SIGN_IN})
    void aVisitorOvertakesRequestsThatHaveShownNoRight(String head) throws IOException {
        gateway.store().tagging = S3Response.ok();
        for (int i = 0; i < 2 * PERMITS; i++) {
            send(head + "Host: 127.0.0.1\r\nContent-Length: 10000\r\n\r\n--x\r\n");
        }
        await().until(() -> requests("waiting") > 0);

        assertThat(requests("active")).isLessThanOrEqualTo(PERMITS / 4);
        assertThat(send(GET_DOCUMENT).receive(false).status()).isEqualTo(200);
    }

    @Test
    void anAuthorizedFormLeavesThePermitsOfUnverifiedRequests() throws IOException {
        for (int i = 0; i < PERMITS / 2; i++) {
            send(FORM + "Host: 127.0.0.1\r\nContent-Length: 5000000\r\n\r\n"
                    + "--x\r\nContent-Disposition: form-data; name=\"key\"\r\n\r\na\r\n"
                    + "--x\r\nContent-Disposition: form-data; name=\"file\"\r\n\r\n" + "a".repeat(100));
        }
        await().until(() -> requests("active") == PERMITS / 2);
    }

    static Stream<String> requestsWithPublicSignatures() throws GeneralSecurityException {
        long expires = Instant.now().plusSeconds(3_600).getEpochSecond();
        String link = "PUT /public/link?AWSAccessKeyId=" + KEY + "&Expires=" + expires + "&Signature="
                + URLEncoder.encode(sigV2("PUT\n\n\n" + expires + "\n/public/link"), UTF_8)
                + " HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 0\r\n";
        String policy = Base64.getEncoder()
                .encodeToString("""
                {"expiration": "%s", "conditions": [{"bucket": "public"}, {"key": "form"}]}
                """.formatted(Instant.ofEpochSecond(expires)).getBytes(UTF_8));
        String form = field("key", "form")
                + field("AWSAccessKeyId", KEY)
                + field("policy", policy)
                + field("signature", sigV2(policy))
                + field("file", "content")
                + "--x--\r\n";
        return Stream.of(
                link + "\r\n",
                link + "Authorization: \r\n\r\n",
                FORM + "Host: 127.0.0.1\r\nContent-Length: " + form.length() + "\r\n\r\n" + form);
    }

    private static String field(String name, String value) {
        return "--x\r\nContent-Disposition: form-data; name=\"" + name + "\"\r\n\r\n" + value + "\r\n";
    }

    private static String sigV2(String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA1");
        mac.init(new SecretKeySpec(SECRET.getBytes(UTF_8), "HmacSHA1"));
        return Base64.getEncoder().encodeToString(mac.doFinal(text.getBytes(UTF_8)));
    }

    @ParameterizedTest
    @MethodSource("requestsWithPublicSignatures")
    void linksAndFormsCountApartFromTheirSigner(String request) throws IOException {
        Admission admission = gateway.admission();
        RawClient visitor;
        try (var _ = admission.enter(
                ClientIdentity.presignedBy(user.user()),
                new Demand(PERMITS - PERMITS / 8, Demand.Holding.NOTHING, null),
                admission.transfer(SlowTransferDetector.Connection.NONE))) {
            visitor = send(request);
            await().until(() -> requests("waiting") == 1);

            RawClient signer = send(RawClient.signed("HEAD", "127.0.0.1", "/public", KEY, SECRET, ""));
            assertThat(signer.receive(true).status()).isEqualTo(200);
            assertThat(requests("waiting")).isOne();
        }
        assertThat(visitor.receive(false).status()).isIn(200, 204);
    }

    @Test
    void refusalsAreReportedWithTheirUserAndAddress() throws IOException {
        String key = "ANVILFLOODACCESSKEY0";
        Credential flooder = gateway.store().addUser(key, SECRET, "*|*");
        for (int sent = 0, refused = 0; refused < 100 && sent < 10_000; sent++) {
            try (RawClient client = new RawClient(gateway.s3Port(), "127.0.0.9")) {
                client.send(RawClient.signed("HEAD", "127.0.0.1", "/public", key, SECRET, ""));
                refused += client.receive(true).status() == 503 ? 1 : 0;
            }
        }

        await().untilAsserted(() -> assertThat(gateway.refusals().findings())
                .singleElement()
                .satisfies(finding -> assertThat(finding.text()).contains(flooder.userName() + " at 127.0.0.9: 100")));
    }

    private RawClient send(String request) throws IOException {
        RawClient client = RawClient.withSmallBuffer(gateway.s3Port());
        clients.add(client);
        client.send(request);
        return client;
    }

    private static int requests(String state) {
        return (int) gateway.meters().get("anvil.s3.requests." + state).gauge().value();
    }
}
