package dev.anvil.gateway.protocol.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RepeatedHeaderCheckTest {
    @ParameterizedTest
    @ValueSource(strings = {"x-amz-acl", "X-Amz-Tagging", "x-amz-server-side-encryption"})
    void refusesRepeatedHeadersOfS3(String name) {
        assertThatThrownBy(() -> RepeatedHeaderCheck.require(twice(name)))
                .isInstanceOfSatisfying(
                        S3ErrorException.class, e -> assertThat(e.code()).isEqualTo(S3ErrorCode.INVALID_ARGUMENT));
    }

    @ParameterizedTest
    @ValueSource(strings = {"x-amz-meta-colour", "x-amz-object-attributes", "accept"})
    void acceptsListsAndOtherHeaders(String name) {
        assertThatCode(() -> RepeatedHeaderCheck.require(twice(name))).doesNotThrowAnyException();
    }

    @Test
    void acceptsTheSameValueTwice() {
        RequestHeaders headers = RequestHeaders.of(Map.of("x-amz-acl", List.of("private", "private")));
        assertThatCode(() -> RepeatedHeaderCheck.require(headers)).doesNotThrowAnyException();
    }

    private static RequestHeaders twice(String name) {
        return RequestHeaders.of(Map.of(name, List.of("a", "b")));
    }
}
