package dev.anvil.s3.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class Rfc2047HeaderCodecTest {
    private static final String ENCODED_TEXT = "=?UTF-8?B?Y2Fmw6k=?=";

    @Test
    void valuesAreRestored() {
        Map<String, List<String>> headers = Map.of(
                "Content-Disposition", List.of("attachment; filename=\"报告é.pdf\""),
                "x-amz-meta-encoded", List.of(ENCODED_TEXT),
                "x-amz-meta-plain", List.of("text"));
        Map<String, List<String>> sent = new HashMap<>(headers);
        Rfc2047HeaderCodec.encode(headers).forEach((name, value) -> sent.put(name, List.of(value)));
        assertThat(sent.values())
                .allSatisfy(values -> assertThat(values.getFirst()).isASCII());
        RequestHeaders received = Rfc2047HeaderCodec.decode(RequestHeaders.of(sent));
        headers.forEach((name, values) -> assertThat(received.all(name)).isEqualTo(values));
    }

    @Test
    void lineBreaksStayEncoded() {
        String value = "=?UTF-8?B?YQ0KYjogYw==?=";
        RequestHeaders received = Rfc2047HeaderCodec.decode(RequestHeaders.of(Map.of(
                "x-amz-anvil-encoded-headers", List.of("x-amz-meta-a,x-amz-meta-b,,"),
                "x-amz-meta-a", List.of(value),
                "x-amz-meta-b", List.of("=?UTF-8?B?="))));
        assertThat(received.get("x-amz-meta-a")).isEqualTo(value);
        assertThat(received.get("x-amz-meta-b")).isEqualTo("=?UTF-8?B?=");
    }
}
