package dev.anvil.gateway.protocol.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2Headers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class Http2RequestHeadConverterTest {
    @Test
    void keepsSignedValuesUnchanged() {
        HttpRequest head = Http2RequestHeadConverter.convert(
                        headers("PUT", "/photos//a%20b+c?x-id=PutObject")
                                .authority("s3.example.com")
                                .add("x-amz-meta-colour", "light  blue")
                                .add("x-amz-date", "20260101T000000Z"),
                        false)
                .orElseThrow();
        assertThat(head.method().name()).isEqualTo("PUT");
        assertThat(head.uri()).isEqualTo("/photos//a%20b+c?x-id=PutObject");
        assertThat(head.headers().entries())
                .extracting(Object::toString)
                .containsExactlyInAnyOrder(
                        "x-amz-meta-colour=light  blue",
                        "x-amz-date=20260101T000000Z",
                        "host=s3.example.com",
                        "transfer-encoding=chunked");
    }

    @ParameterizedTest
    @CsvSource({"PUT, 0", "POST, 0", "GET,", "DELETE,"})
    void addsTheLengthOfAnEmptyBody(String method, String length) {
        HttpRequest head = Http2RequestHeadConverter.convert(headers(method, "/photos"), true)
                .orElseThrow();
        assertThat(head.headers().get("content-length")).isEqualTo(length);
        assertThat(head.headers().get("transfer-encoding")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/a b", "/a HTTP/1.1\r\nx: y", "/a\nb", "/a\tb"})
    void refusesPathsWithLineBreaks(String path) {
        assertThat(Http2RequestHeadConverter.convert(headers("GET", path), true))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"transfer-encoding, chunked", "connection, close", "upgrade, h2c", "x, 'a\r\nb: c'"})
    void refusesHeadersWithLineBreaks(String name, String value) {
        assertThat(Http2RequestHeadConverter.convert(
                        headers("GET", "/").add(name, value.replace("\\r\\n", "\r\n")), true))
                .isEmpty();
    }

    private static Http2Headers headers(String method, String path) {
        return new DefaultHttp2Headers(false).method(method).path(path);
    }
}
