package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.model.RegionName;
import dev.anvil.model.crypto.Hashes;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** A gateway whose operator has not named a region. {@link SdkIT} has one with a name. */
@RunsIn(Level.CI)
class AnyRegionIT {
    private static final String KEY = "ANVILTESTACCESSKEY00";
    private static final String SECRET = "secretsecretsecretsecretsecretsecret0000";
    private static final StaticCredentialsProvider CREDENTIALS =
            StaticCredentialsProvider.create(AwsBasicCredentials.create(KEY, SECRET));
    private static TestGateway gateway;

    @BeforeAll
    static void start() {
        gateway = TestGateway.startIn(RegionName.DEFAULT);
        Credential user = gateway.store().addUser(KEY, SECRET, "*|*");
        gateway.store().addBucket("photos", user.tenant().id(), Map.of(), RegionName.DEFAULT);
    }

    @AfterEach
    void removeOtherRegions() {
        gateway.store().regions.clear();
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    /** Without TLS the SDK signs each chunk of an upload. */
    @ParameterizedTest
    @ValueSource(strings = {"auto", "eu-central-1"})
    void acceptsHeadersChunksAndPresignedUrls(String region) throws Exception {
        String content = region.repeat(100_000);
        try (S3Client s3 = client(region);
                S3Presigner presigner = S3Presigner.builder()
                        .endpointOverride(endpoint())
                        .region(Region.of(region))
                        .credentialsProvider(CREDENTIALS)
                        .build()) {
            assertThat(s3.listBuckets().buckets()).hasSize(1);
            s3.putObject(put -> put.bucket("photos").key(region), RequestBody.fromString(content));
            URI url = presigner
                    .presignGetObject(presign -> presign.signatureDuration(Duration.ofMinutes(1))
                            .getObjectRequest(get -> get.bucket("photos").key(region)))
                    .url()
                    .toURI();
            assertThat(send(HttpRequest.newBuilder(url)).body()).isEqualTo(content);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "", "My_Region"})
    void acceptsForms(String region) throws Exception {
        assertThat(postForm(region, region).statusCode()).isEqualTo(204);
    }

    @Test
    void signatureStillCoversTheRegion() throws Exception {
        assertThat(postForm("auto", "eu-central-1").body()).contains("<Code>SignatureDoesNotMatch</Code>");
    }

    @Test
    void refusesLongRegions() throws Exception {
        String longest = "r".repeat(64);
        assertThat(postForm(longest, longest).statusCode()).isEqualTo(204);
        assertThat(postForm(longest + "r", longest + "r").body()).contains("more than 64 characters");
    }

    @Test
    void secondRegionMakesTheRegionOfSignaturesCount() throws Exception {
        gateway.store().regions.put(new RegionName("far-1"), "");
        try (S3Client other = client("auto");
                S3Client own = client("us-east-1")) {
            assertThatThrownBy(other::listBuckets)
                    .isInstanceOf(S3Exception.class)
                    .hasMessageContaining("expecting 'us-east-1'");
            assertThat(own.listBuckets().buckets()).hasSize(1);
        }
        assertThat(postForm("auto", "auto").statusCode()).isEqualTo(400);
    }

    private static HttpResponse<String> postForm(String namedRegion, String signedRegion)
            throws IOException, InterruptedException {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        String date = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'")
                .withZone(ZoneOffset.UTC)
                .format(now);
        String day = date.substring(0, 8);
        Map<String, String> fields = Map.of(
                "key",
                "form",
                "x-amz-algorithm",
                "AWS4-HMAC-SHA256",
                "x-amz-credential",
                KEY + "/" + day + "/" + namedRegion + "/s3/aws4_request",
                "x-amz-date",
                date);
        StringBuilder document =
                new StringBuilder("{'expiration':'" + now.plusSeconds(60) + "','conditions':[{'bucket':'photos'}");
        fields.forEach((name, value) -> document.append(",{'%s':'%s'}".formatted(name, value)));
        String policy = Base64.getEncoder()
                .encodeToString((document + "]}").replace('\'', '"').getBytes(StandardCharsets.UTF_8));
        byte[] signature = ("AWS4" + SECRET).getBytes(StandardCharsets.UTF_8);
        for (String part : List.of(day, signedRegion, "s3", "aws4_request", policy)) {
            signature = Hashes.hmacSha256(signature, part);
        }
        StringBuilder body = new StringBuilder();
        fields.forEach((name, value) -> body.append(field(name, value)));
        body.append(field("policy", policy))
                .append(field("x-amz-signature", HexFormat.of().formatHex(signature)))
                .append(field("file", "meow"))
                .append("--bound--\r\n");
        return send(HttpRequest.newBuilder(endpoint().resolve("/photos"))
                .header("Content-Type", "multipart/form-data; boundary=bound")
                .POST(HttpRequest.BodyPublishers.ofString(body.toString())));
    }

    private static String field(String name, String value) {
        return "--bound\r\nContent-Disposition: form-data; name=\"" + name + "\"\r\n\r\n" + value + "\r\n";
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    private static S3Client client(String region) {
        return S3Client.builder()
                .endpointOverride(endpoint())
                .region(Region.of(region))
                .forcePathStyle(true)
                .credentialsProvider(CREDENTIALS)
                .build();
    }

    private static URI endpoint() {
        return URI.create("http://127.0.0.1:" + gateway.s3Port());
    }
}
