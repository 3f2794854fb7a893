package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.async.methods.SimpleHttpRequest;
import org.apache.hc.client5.http.async.methods.SimpleHttpResponse;
import org.apache.hc.client5.http.async.methods.SimpleRequestBuilder;
import org.apache.hc.client5.http.impl.async.CloseableHttpAsyncClient;
import org.apache.hc.client5.http.impl.async.HttpAsyncClients;
import org.apache.hc.core5.http.ContentType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** S3 over HTTP/2 without TLS on both ports, as sent by a proxy that uses one connection for S3 and gRPC. */
@RunsIn(Level.CI)
@ParameterizedClass(name = "shared port: {0}")
@ValueSource(booleans = {false, true})
@SuppressWarnings("NullAway.Init") // The static fields are set before the tests of each port.
class PlainHttp2IT {
    private static final String KEY = "ANVILHTTP2ACCESSKEY0";
    private static final String SECRET = "secretsecretsecretsecretsecretsecret0000";
    private static final Duration VALID = Duration.ofMinutes(5);
    private static TestGateway gateway;
    private static S3Presigner presigner;
    private static CloseableHttpAsyncClient http;

    private static int port;

    @Parameter
    boolean sharedPort;

    @BeforeParameterizedClassInvocation
    static void start(boolean sharedPort) {
        gateway = TestGateway.start();
        port = sharedPort ? gateway.apiPort() : gateway.s3Port();
        Credential user = gateway.store().addUser(KEY, SECRET, "*|*");
        gateway.store().addBucket("photos", user.tenant().id());
        presigner = S3Presigner.builder()
                .endpointOverride(URI.create("http://127.0.0.1:" + port))
                .region(Region.of("eu-test-1"))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(KEY, SECRET)))
                .serviceConfiguration(
                        S3Configuration.builder().pathStyleAccessEnabled(true).build())
                .build();
        http = HttpAsyncClients.createHttp2Default();
        http.start();
    }

    @AfterParameterizedClassInvocation
    static void stop() throws Exception {
        http.close();
        presigner.close();
        gateway.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 100_000, (5 << 20) + 17})
    void putsAndGets(int size) throws Exception {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        String key = "sized//" + size + " +%☃";
        assertThat(answer(put(key, bytes)).getCode()).isEqualTo(200);
        assertThat(Objects.requireNonNull(gateway.store().object("photos", key)).bytes())
                .isEqualTo(bytes);

        SimpleHttpResponse got = answer(get(key));
        assertThat(got.getCode()).isEqualTo(200);
        assertThat(got.getVersion().getMajor()).isEqualTo(2);
        assertThat(Objects.requireNonNullElse(got.getBodyBytes(), new byte[0])).isEqualTo(bytes);
        assertThat(got.getFirstHeader("content-length").getValue()).isEqualTo(Integer.toString(size));
        assertThat(got.getFirstHeader("x-amz-request-id")).isNotNull();
    }

    @Test
    void errorsAreS3Documents() throws Exception {
        SimpleHttpResponse refused = answer(get("nothing"));
        assertThat(refused.getCode()).isEqualTo(404);
        assertThat(refused.getBodyText()).contains("<Code>NoSuchKey</Code>");
        assertThat(answer(SimpleRequestBuilder.head(url("/photos/nothing")).build())
                        .getCode())
                .isEqualTo(404);
        assertThat(answer(SimpleRequestBuilder.get(url("/ready")).build()).getBodyText())
                .contains("\"ready\":true");
    }

    @Test
    void s3AndGrpcShareAConnectionOnlyOnTheSharedPort() throws Exception {
        byte[] bytes = new byte[300_000];
        new Random(1).nextBytes(bytes);
        List<Future<SimpleHttpResponse>> puts = new ArrayList<>();
        List<Future<SimpleHttpResponse>> calls = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            puts.add(send(put("many/" + i, bytes)));
            calls.add(send(SimpleRequestBuilder.post(url("/anvil.v1.BucketService/ListBuckets"))
                    .setBody(new byte[5], ContentType.create("application/grpc"))
                    .build()));
        }
        for (Future<SimpleHttpResponse> put : puts) {
            assertThat(put.get(1, TimeUnit.MINUTES).getCode()).isEqualTo(200);
        }
        for (Future<SimpleHttpResponse> call : calls) {
            assertThat(call.get(1, TimeUnit.MINUTES)
                            .getFirstHeader("content-type")
                            .getValue())
                    .isEqualTo(sharedPort ? "application/grpc" : "application/xml");
        }
        for (int i = 0; i < 200; i++) {
            assertThat(answer(get("many/" + i)).getBodyBytes()).isEqualTo(bytes);
        }
    }

    /**
     * Signature, time or size may be wrong. The response is sent before the end of the body, and only this request
     * fails.
     */
    @Test
    void responseMayPrecedeTheEndOfTheBody() throws Exception {
        for (int i = 0; i < 20; i++) {
            SimpleHttpResponse refused = answer(SimpleRequestBuilder.put(url("/photos/unsigned"))
                    .setBody(new byte[8 << 20], ContentType.APPLICATION_OCTET_STREAM)
                    .build());
            assertThat(refused.getCode()).isEqualTo(403);
            assertThat(refused.getBodyText()).contains("<Code>AccessDenied</Code>");
        }
        assertThat(answer(put("afterwards", new byte[10])).getCode()).isEqualTo(200);
    }

    @Test
    void cancelledRequestDoesNotAffectOthers() throws Exception {
        byte[] bytes = new byte[4 << 20];
        assertThat(answer(put("given-up", bytes)).getCode()).isEqualTo(200);
        for (int i = 0; i < 100; i++) {
            Future<SimpleHttpResponse> given = send(i % 2 == 0 ? put("given-up", bytes) : get("given-up"));
            Future<SimpleHttpResponse> kept = send(get("given-up"));
            given.cancel(true);
            assertThat(kept.get(1, TimeUnit.MINUTES).getBodyBytes()).hasSize(bytes.length);
        }
    }

    private static SimpleHttpRequest put(String key, byte[] bytes) throws Exception {
        URL url = presigner
                .presignPutObject(presign -> presign.signatureDuration(VALID)
                        .putObjectRequest(request -> request.bucket("photos").key(key)))
                .url();
        return SimpleRequestBuilder.put(url.toURI())
                .setBody(bytes, ContentType.APPLICATION_OCTET_STREAM)
                .build();
    }

    private static SimpleHttpRequest get(String key) throws Exception {
        URL url = presigner
                .presignGetObject(presign -> presign.signatureDuration(VALID)
                        .getObjectRequest(request -> request.bucket("photos").key(key)))
                .url();
        return SimpleRequestBuilder.get(url.toURI()).build();
    }

    private static String url(String path) {
        return "http://127.0.0.1:" + port + path;
    }

    private static Future<SimpleHttpResponse> send(SimpleHttpRequest request) {
        return http.execute(request, null);
    }

    private static SimpleHttpResponse answer(SimpleHttpRequest request) throws Exception {
        return send(request).get(1, TimeUnit.MINUTES);
    }
}
