package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.SharedInstance;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CORSRule;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** Headers of responses whose values the client has chosen. */
@ExtendWith(SharedInstance.class)
class ResponseHeadersIT {
    private static final String BUCKET = "response-headers";
    private static final String EXPOSED_HEADERS = "Access-Control-Expose-Headers";

    private static S3Client s3;
    private static S3Presigner presigner;

    @BeforeAll
    static void createBucket(Instance up) throws IOException {
        s3 = up.client();
        presigner = S3Presigner.builder()
                .endpointOverride(URI.create(up.value("ANVIL_S3_ENDPOINT")))
                .region(s3.serviceClientConfiguration().region())
                .credentialsProvider(s3.serviceClientConfiguration().credentialsProvider())
                .build();
        s3.createBucket(request -> request.bucket(BUCKET));
        CORSRule rule = CORSRule.builder()
                .allowedOrigins("*")
                .allowedMethods("GET")
                .exposeHeaders(Collections.nCopies(100, "x".repeat(100)))
                .build();
        s3.putBucketCors(request -> request.bucket(BUCKET).corsConfiguration(cors -> cors.corsRules(rule)));
    }

    @AfterAll
    static void close() {
        s3.close();
        presigner.close();
    }

    @Test
    void aLineBreakDoesNotStartAnotherHeader() throws Exception {
        put("plain", "no-cache");

        HttpHeaders response = get("plain", "inline\r\nInjected: yes");

        assertThat(response.firstValue("Injected")).isEmpty();
        assertThat(response.firstValue("Content-Disposition")).hasValue("inline  Injected: yes");
    }

    @Test
    void headersOfCorsThatDoNotFitAreOmitted() throws Exception {
        put("long", "x".repeat(30_000));

        assertThat(get("long", "inline").firstValue(EXPOSED_HEADERS)).isPresent();
        assertThat(get("long", "x".repeat(30_000)).firstValue(EXPOSED_HEADERS)).isEmpty();
    }

    private static void put(String key, String cacheControl) {
        s3.putObject(request -> request.bucket(BUCKET).key(key).cacheControl(cacheControl), RequestBody.empty());
    }

    /** The HTTP client of the SDK would not send the header Origin. */
    private static HttpHeaders get(String key, String disposition) throws Exception {
        URI url = presigner
                .presignGetObject(signed -> signed.signatureDuration(Duration.ofMinutes(5))
                        .getObjectRequest(
                                request -> request.bucket(BUCKET).key(key).responseContentDisposition(disposition)))
                .url()
                .toURI();
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(url)
                            .header("Origin", "http://example.com")
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            return response.headers();
        }
    }
}
