package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Collections;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CORSRule;

/** Headers of responses whose values the client has chosen. */
@ExtendWith(SharedUp.class)
class ResponseHeadersIT {
    private static final String BUCKET = "response-headers";
    private static final String EXPOSED_HEADERS = "Access-Control-Expose-Headers";

    private static S3Client s3;

    @BeforeAll
    static void createBucket(Up up) throws IOException {
        s3 = up.s3();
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
    }

    @Test
    void aLineBreakDoesNotStartAnotherHeader() {
        put("plain", "no-cache");

        SdkHttpResponse response = get("plain", "inline\r\nInjected: yes");

        assertThat(response.firstMatchingHeader("Injected")).isEmpty();
        assertThat(response.firstMatchingHeader("Content-Disposition")).hasValue("inline  Injected: yes");
    }

    @Test
    void headersOfCorsThatDoNotFitAreOmitted() {
        put("long", "x".repeat(30_000));

        assertThat(get("long", "inline").firstMatchingHeader(EXPOSED_HEADERS)).isPresent();
        assertThat(get("long", "x".repeat(30_000)).firstMatchingHeader(EXPOSED_HEADERS))
                .isEmpty();
    }

    private static void put(String key, String cacheControl) {
        s3.putObject(request -> request.bucket(BUCKET).key(key).cacheControl(cacheControl), RequestBody.empty());
    }

    private static SdkHttpResponse get(String key, String disposition) {
        return s3.getObjectAsBytes(request -> request.bucket(BUCKET)
                        .key(key)
                        .responseContentDisposition(disposition)
                        .overrideConfiguration(options -> options.putHeader("Origin", "http://example.com")))
                .response()
                .sdkHttpResponse();
    }
}
