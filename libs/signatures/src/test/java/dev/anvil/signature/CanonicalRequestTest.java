package dev.anvil.signature;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CanonicalRequestTest {
    @Test
    void lengthOfZeroThatAProxyHasRemovedIsStillSigned() {
        assertThat(canonical("DELETE")).isEqualTo(canonical("DELETE", "content-length", "0"));
    }

    @Test
    void signedLengthOfZeroPermitsNoBody() {
        assertThat(canonical("PUT")).isNotEqualTo(canonical("PUT", "content-length", "0"));
        assertThat(canonical("DELETE", "transfer-encoding", "chunked"))
                .isNotEqualTo(canonical("DELETE", "content-length", "0"));
    }

    private static String canonical(String method, String... headers) {
        return CanonicalRequest.of(
                Example.request(method, "/bucket/key", headers), List.of("content-length"), "UNSIGNED-PAYLOAD");
    }
}
