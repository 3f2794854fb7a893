package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.model.RegionName;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.EOFException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** A gateway forwards requests for a bucket of another region to a gateway of that region. */
@RunsIn(Level.CI)
class ForwardIT {
    private static final RegionName REMOTE = new RegionName("us-test-2");
    private static final String KEY = "AKIAFORWARD";
    private static final String KEY_SECRET = "forward-secret";

    private static TestGateway local;
    private static TestGateway remote;
    private static S3Client s3;
    private static Credential user;

    @BeforeAll
    static void start() {
        local = TestGateway.start();
        remote = TestGateway.startIn(REMOTE);
        user = local.store().addUser(KEY, KEY_SECRET, "*|*");
        local.store().addBucket("remote-bucket", user.tenant().id(), Map.of(), REMOTE);
        remote.store().addBucket("remote-bucket", user.tenant().id(), Map.of(), REMOTE);
        s3 = client(local, MemoryStore.REGION);
    }

    private static S3Client client(TestGateway gateway, RegionName region) {
        return S3Client.builder()
                .endpointOverride(URI.create("http://127.0.0.1:" + gateway.s3Port()))
                .region(Region.of(region.value()))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(KEY, KEY_SECRET)))
                .serviceConfiguration(
                        S3Configuration.builder().pathStyleAccessEnabled(true).build())
                .build();
    }

    @AfterAll
    static void stop() {
        s3.close();
        local.close();
        remote.close();
    }

    @BeforeEach
    void connect() {
        remote.store().add(user);
        local.store().regions.put(REMOTE, "http://127.0.0.1:" + remote.s3Port());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 64 * 1024, (5 << 20) + 17})
    void forwardsBodiesInBothDirections(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        String key = "sized/" + size;
        s3.putObject(
                b -> b.bucket("remote-bucket").key(key).metadata(Map.of("colour", "blau-grün")),
                RequestBody.fromBytes(bytes));
        assertThat(Objects.requireNonNull(remote.store().object("remote-bucket", key))
                        .bytes())
                .isEqualTo(bytes);
        assertThat(local.store().object("remote-bucket", key)).isNull();
        var got = s3.getObjectAsBytes(b -> b.bucket("remote-bucket").key(key));
        assertThat(got.asByteArray()).isEqualTo(bytes);
        assertThat(got.response().metadata()).containsKey("colour");
        assertThat(s3.headObject(b -> b.bucket("remote-bucket").key(key)).contentLength())
                .isEqualTo(size);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "a+b", "a%20b", "a//b", "üñí/☃/😀", "a?b#c", "a&b=c", "a/../b", "a*b(c)!"})
    void forwardsUnusualKeys(String key) {
        s3.putObject(b -> b.bucket("remote-bucket").key(key), RequestBody.fromString(key));
        assertThat(s3.getObjectAsBytes(b -> b.bucket("remote-bucket").key(key)).asUtf8String())
                .isEqualTo(key);
        assertThat(s3.listObjectsV2(b -> b.bucket("remote-bucket")).contents())
                .extracting(object -> object.key())
                .contains(key);
        s3.deleteObject(b -> b.bucket("remote-bucket").key(key));
        assertThatThrownBy(
                        () -> s3.getObjectAsBytes(b -> b.bucket("remote-bucket").key(key)))
                .isInstanceOf(NoSuchKeyException.class);
    }

    @Test
    void forwardsPresignedUrls() throws Exception {
        s3.putObject(b -> b.bucket("remote-bucket").key("shown"), RequestBody.fromString("look"));
        try (S3Presigner presigner = S3Presigner.builder()
                .endpointOverride(URI.create("http://127.0.0.1:" + local.s3Port()))
                .region(Region.of(MemoryStore.REGION.value()))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(KEY, KEY_SECRET)))
                .serviceConfiguration(
                        S3Configuration.builder().pathStyleAccessEnabled(true).build())
                .build()) {
            URI url = presigner
                    .presignGetObject(b -> b.signatureDuration(Duration.ofMinutes(5))
                            .getObjectRequest(get -> get.bucket("remote-bucket").key("shown")))
                    .url()
                    .toURI();
            try (HttpClient browser = HttpClient.newHttpClient()) {
                assertThat(browser.send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString())
                                .body())
                        .isEqualTo("look");
            }
        }
    }

    /** After a redirect boto3 signs for the region of the bucket but still calls the original endpoint. */
    @Test
    void acceptsSignaturesForTheRegionOfTheBucket() {
        try (S3Client forBucket = client(local, REMOTE);
                S3Client forAnother = client(local, new RegionName("ap-test-3"))) {
            forBucket.putObject(b -> b.bucket("remote-bucket").key("home"), RequestBody.fromString("remote"));
            assertThat(forBucket
                            .getObjectAsBytes(b -> b.bucket("remote-bucket").key("home"))
                            .asUtf8String())
                    .isEqualTo("remote");
            assertThatThrownBy(() -> forAnother.getObjectAsBytes(
                            b -> b.bucket("remote-bucket").key("home")))
                    .isInstanceOfSatisfying(S3Exception.class, wrong -> {
                        assertThat(wrong.awsErrorDetails().errorCode()).isEqualTo("AuthorizationHeaderMalformed");
                        assertThat(wrong.getMessage()).contains(REMOTE.value());
                    });
        }
    }

    @Test
    void boto3ReachesAllRegionsThroughOneEndpoint() throws Exception {
        assumeTrue(python("import boto3").exitValue() == 0, "boto3 is not installed (pip install boto3)");
        for (RegionName region : List.of(MemoryStore.REGION, REMOTE)) {
            Process client = python("""
                    import boto3
                    s3 = boto3.client("s3", endpoint_url="http://127.0.0.1:%d", region_name="%s",
                        aws_access_key_id="%s", aws_secret_access_key="%s")
                    s3.put_object(Bucket="remote-bucket", Key="boto3", Body=b"hello")
                    print(s3.get_object(Bucket="remote-bucket", Key="boto3")["Body"].read().decode())
                    """.formatted(local.s3Port(), region, KEY, KEY_SECRET));
            assertThat(new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .as(region.value())
                    .isEqualToIgnoringNewLines("hello");
        }
    }

    private static Process python(String program) throws Exception {
        Process process = new ProcessBuilder("python3", "-c", program)
                .redirectErrorStream(true)
                .start();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return process;
    }

    @Test
    void forwardsVirtualHostedRequests() throws Exception {
        String host = "remote-bucket." + TestGateway.DOMAIN;
        try (RawClient client = new RawClient(local.s3Port(), "127.0.0.7")) {
            client.send(signed("PUT", host, "/hosted", "Content-Length: 2\r\n"));
            client.send("hi");
            assertThat(client.receive(false).status()).isEqualTo(200);
        }
        assertThat(Objects.requireNonNull(remote.store().object("remote-bucket", "hosted"))
                        .client())
                .isEqualTo("127.0.0.7");
    }

    @Test
    void forwardsRequestsForWebsites() throws Exception {
        Map<String, String> settings = WebsiteIT.publicSite("remote-site");
        local.store().addBucket("remote-site", user.tenant().id(), settings, REMOTE);
        remote.store().addBucket("remote-site", user.tenant().id(), settings, REMOTE);
        s3.putObject(b -> b.bucket("remote-site").key("index.html"), RequestBody.fromString("far away"));
        try (RawClient client = new RawClient(local.s3Port())) {
            String host = "\r\nHost: remote-site." + TestGateway.WEBSITE_DOMAIN + ":9000\r\n\r\n";
            assertThat(client.exchange("GET / HTTP/1.1" + host).body()).isEqualTo("far away");
            assertThat(client.exchange("GET /missing HTTP/1.1" + host).body()).contains("<li>Code: NoSuchKey</li>");
        }
    }

    @Test
    void refusalArrivesBeforeTheBodyIsSent() throws Exception {
        remote.store().forgetUsers();
        long read = remote.store().bodyBytesRead.get();
        try (RawClient client = new RawClient(local.s3Port())) {
            client.send(signed(
                    "PUT",
                    "localhost",
                    "/remote-bucket/refused",
                    "Content-Length: 50000000\r\nExpect: 100-continue\r\n"));
            RawClient.Response refused = client.receive(false);
            assertThat(refused.status()).isEqualTo(403);
            assertThat(refused.body()).contains("InvalidAccessKeyId");
        }
        assertThat(remote.store().bodyBytesRead).hasValue(read);
    }

    @Test
    void forwardsExpectContinue() throws Exception {
        try (RawClient client = new RawClient(local.s3Port())) {
            client.send(signed(
                    "PUT", "localhost", "/remote-bucket/waited", "Content-Length: 3\r\nExpect: 100-continue\r\n"));
            assertThat(client.receive(false).status()).isEqualTo(100);
            client.send("yes");
            assertThat(client.receive(false).status()).isEqualTo(200);
        }
    }

    @Test
    void truncatedResponseClosesTheConnection() throws Exception {
        s3.putObject(b -> b.bucket("remote-bucket").key("breaks"), RequestBody.fromBytes(new byte[1 << 20]));
        try (RawClient client = new RawClient(local.s3Port())) {
            client.send(signed("GET", "localhost", "/remote-bucket/breaks", ""));
            assertThatThrownBy(() -> client.receive(false)).isInstanceOf(EOFException.class);
        }
    }

    /** Each gateway believes that the bucket belongs to the other region. */
    @Test
    void requestsAreForwardedOnce() {
        local.store().addBucket("circle", user.tenant().id(), Map.of(), REMOTE);
        remote.store().addBucket("circle", user.tenant().id(), Map.of(), MemoryStore.REGION);
        remote.store().regions.put(MemoryStore.REGION, "http://127.0.0.1:" + local.s3Port());
        s3.putObject(b -> b.bucket("circle").key("once"), RequestBody.fromString("round"));
        assertThat(remote.store().object("circle", "once")).isNotNull();
        assertThat(local.store().object("circle", "once")).isNull();
    }

    @Test
    void doesNotForwardToALocalAddressThatIsNotAllowed() {
        local.store().regions.put(REMOTE, "http://localhost:" + remote.s3Port());
        assertThatThrownBy(
                        () -> s3.getObjectAsBytes(b -> b.bucket("remote-bucket").key("any")))
                .isInstanceOfSatisfying(
                        S3Exception.class,
                        failure -> assertThat(failure.statusCode()).isEqualTo(503));
    }

    @Test
    void reportsAnUnreachableRegion() {
        local.store().regions.put(REMOTE, "http://127.0.0.1:1");
        assertThatThrownBy(
                        () -> s3.getObjectAsBytes(b -> b.bucket("remote-bucket").key("any")))
                .isInstanceOfSatisfying(S3Exception.class, failure -> {
                    assertThat(failure.statusCode()).isEqualTo(503);
                    assertThat(failure.awsErrorDetails().errorCode()).isEqualTo("ServiceUnavailable");
                });
    }

    @Test
    void refusesForwardedRequestsOfOthers() throws Exception {
        // The request is signed for the first region and sent directly to the second one, without forwarding headers
        // and with headers that lack the gateway's signature.
        RawClient.Response straight = sendToRemote(signed("GET", "localhost", "/remote-bucket/x", ""));
        assertThat(straight.status()).isEqualTo(400);
        assertThat(straight.body()).contains("AuthorizationHeaderMalformed");
        for (String signature : new String[] {"", "x-anvil-forwarded-signature: 1.AAAA\r\n"}) {
            RawClient.Response pretended = sendToRemote(signed(
                    "GET",
                    "localhost",
                    "/remote-bucket/x",
                    "x-anvil-forwarded-region: eu-test-1\r\nx-anvil-forwarded-host: localhost\r\n" + signature));
            assertThat(pretended.status()).isEqualTo(403);
            assertThat(pretended.body()).contains("AccessDenied");
        }
    }

    private static RawClient.Response sendToRemote(String request) throws Exception {
        try (RawClient client = new RawClient(remote.s3Port())) {
            return client.exchange(request);
        }
    }

    private static String signed(String method, String host, String path, String more) {
        return RawClient.signed(method, host, path, KEY, KEY_SECRET, more);
    }
}
