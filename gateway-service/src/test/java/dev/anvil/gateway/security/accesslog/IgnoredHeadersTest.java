package dev.anvil.gateway.security.accesslog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.s3.http.RequestHeaders;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class IgnoredHeadersTest {
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final IgnoredHeaders ignored = new IgnoredHeaders(meters);

    @Test
    void findsUnreadHeadersThatAskForSomething() {
        RequestHeaders headers = headers(List.of(
                "x-amz-api-version", "x-amz-acl", "x-minio-extract", "if-match", "x-amz-date", "accept-encoding"));
        assertThat(headers.get("x-amz-acl")).isNotNull();
        assertThat(IgnoredHeaders.of(headers, false))
                .containsExactly("if-match", "x-amz-api-version", "x-minio-extract");
        assertThat(IgnoredHeaders.of(headers, true)).containsExactly("x-amz-api-version", "x-minio-extract");
    }

    @Test
    void limitsTheNamesOfARequest() {
        RequestHeaders headers =
                headers(names(50).stream().map(name -> name + "x".repeat(500)).toList());
        assertThat(IgnoredHeaders.of(headers, false))
                .hasSize(IgnoredHeaders.MAX_PER_REQUEST)
                .allSatisfy(name -> assertThat(name).hasSize(IgnoredHeaders.MAX_NAME_LENGTH));
    }

    @Test
    void countsFurtherNamesTogether() {
        ignored.count(names(IgnoredHeaders.MAX_LABELS + 7), true);
        ignored.count(names(1), true);
        assertThat(meters.getMeters()).hasSize(IgnoredHeaders.MAX_LABELS + 1);
        assertThat(count("x-amz-0")).isEqualTo(2);
        assertThat(count(IgnoredHeaders.OTHER)).isEqualTo(7);
    }

    @Test
    void anonymousRequestsAddNoLabels() {
        ignored.count(names(1), true);
        ignored.count(names(3), false);
        assertThat(count("x-amz-0")).isEqualTo(2);
        assertThat(count(IgnoredHeaders.OTHER)).isEqualTo(2);
    }

    private double count(String header) {
        return meters.get("anvil.s3.ignored.headers")
                .tag("header", header)
                .counter()
                .count();
    }

    private static List<String> names(int count) {
        return IntStream.range(0, count).mapToObj(number -> "x-amz-" + number).toList();
    }

    private static RequestHeaders headers(List<String> names) {
        return RequestHeaders.of(names.size(), names::get, _ -> "1");
    }
}
