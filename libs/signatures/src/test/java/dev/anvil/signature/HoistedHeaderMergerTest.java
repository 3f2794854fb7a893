package dev.anvil.signature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The URLs were presigned by botocore. */
class HoistedHeaderMergerTest {
    private static final String SIGV2 = "/photos/cat?AWSAccessKeyId=AKIAIOSFODNN7EXAMPLE"
            + "&Signature=YJklFGS4DRZuCZTYHvSBqfFbedI%3D&x-amz-server-side-encryption=AES256&x-amz-tagging=a%3Db"
            + "&x-amz-meta-who=me&x-amz-acl=public-read&content-type=text%2Fplain&Expires=1369357200";
    private static final String SIGV4 = "/photos/cat?x-amz-acl=public-read&X-Amz-Meta-Who=me"
            + "&x-amz-checksum-crc32=AAAAAA%3D%3D&x-amz-sdk-checksum-algorithm=CRC32"
            + "&X-Amz-Content-Sha256=UNSIGNED-PAYLOAD&X-Amz-Algorithm=AWS4-HMAC-SHA256"
            + "&X-Amz-Credential=AKIAIOSFODNN7EXAMPLE%2F20130524%2Fus-east-1%2Fs3%2Faws4_request"
            + "&X-Amz-Date=20130524T000000Z&X-Amz-Expires=3600&X-Amz-SignedHeaders=host"
            + "&X-Amz-Signature=92578f2d58b61b685727b29c908304d40d09f0148376af23bd950aba378b405a";
    private static final String HOST = "127.0.0.1:9000";

    @Test
    void signedHeaderMayBeOnlyInTheUrl() {
        String url = "/photos/cat?X-Amz-Algorithm=AWS4-HMAC-SHA256"
                + "&X-Amz-Credential=AKIAIOSFODNN7EXAMPLE%2F20130524%2Fus-east-1%2Fs3%2Faws4_request"
                + "&X-Amz-Date=20130524T000000Z&X-Amz-Expires=3600&X-Amz-SignedHeaders=host%3Bx-amz-acl&x-amz-acl=private"
                + "&X-Amz-Signature=958fc2e33cd5a66edaa726f39926122269ffee53b87392473607dc393ad32d6b";
        assertThat(headersOf(url).get("x-amz-acl")).isEqualTo("private");
    }

    @Test
    void headersInASigV2UrlAreAccepted() {
        RequestHeaders headers = headersOf(SIGV2);
        assertThat(headers.get("x-amz-server-side-encryption")).isEqualTo("AES256");
        assertThat(headers.get("x-amz-tagging")).isEqualTo("a=b");
        assertThat(headers.get("x-amz-meta-who")).isEqualTo("me");
        assertThat(headers.get("x-amz-acl")).isEqualTo("public-read");
        assertThat(headers.get("content-type")).isEqualTo("text/plain");
    }

    /**
     * The SDK for JavaScript signs the checksum of an empty body when it presigns a URL, because the body is not known
     * yet.
     */
    @Test
    void headersInASigV4UrlAreAcceptedExceptTheChecksumOfAnEmptyBody() {
        RequestHeaders headers = headersOf(SIGV4);
        assertThat(headers.get("x-amz-acl")).isEqualTo("public-read");
        assertThat(headers.get("x-amz-meta-who")).isEqualTo("me");
        assertThat(headers.get("x-amz-sdk-checksum-algorithm")).isEqualTo("CRC32");
        assertThat(headers.names())
                .containsExactlyInAnyOrder("host", "x-amz-acl", "x-amz-meta-who", "x-amz-sdk-checksum-algorithm");
    }

    @ParameterizedTest
    @ValueSource(strings = {SIGV2, SIGV4})
    void headerMustHaveTheSameValueAsInTheUrl(String url) {
        assertThat(headersOf(url, "x-amz-acl", "public-read").all("x-amz-acl")).containsExactly("public-read");
        assertRefused(S3ErrorCode.INVALID_ARGUMENT, url, "x-amz-acl", "private");
    }

    @Test
    void unsignedAmzHeaderIsRefused() {
        assertRefused(S3ErrorCode.ACCESS_DENIED, SIGV4, "x-amz-tagging", "a=b");
        assertRefused(S3ErrorCode.ACCESS_DENIED, SIGV4, "x-amz-checksum-crc32", "ABCDEF==");
        assertRefused(S3ErrorCode.SIGNATURE_DOES_NOT_MATCH, SIGV2, "x-amz-object-lock-mode", "COMPLIANCE");
    }

    @Test
    void contradictoryHeadersInAUrlAreRefused() {
        assertRefused(S3ErrorCode.INVALID_ARGUMENT, SIGV2 + "&X-Amz-Acl=private");
    }

    /** One header with a line break in its value has the same signature as two headers. */
    @Test
    void headerWithALineBreakInItsValueIsRefused() {
        String one = SIGV2.replace("&x-amz-tagging=a%3Db", "")
                .replace("-encryption=AES256", "-encryption=AES256%0Ax-amz-tagging:a%3Db");
        assertRefused(S3ErrorCode.INVALID_ARGUMENT, one);
    }

    private static RequestHeaders headersOf(String url, String... headers) {
        return Example.authenticatorAt(Example.DAY)
                .authenticate(request(url, headers))
                .headers();
    }

    private static void assertRefused(S3ErrorCode code, String url, String... headers) {
        assertThatThrownBy(() -> headersOf(url, headers))
                .isInstanceOfSatisfying(
                        S3ErrorException.class,
                        error -> assertThat(error.code()).isEqualTo(code));
    }

    private static SignedRequest request(String url, String... headers) {
        String[] all = new String[headers.length + 2];
        all[0] = "Host";
        all[1] = HOST;
        System.arraycopy(headers, 0, all, 2, headers.length);
        return Example.request("PUT", url, all);
    }
}
