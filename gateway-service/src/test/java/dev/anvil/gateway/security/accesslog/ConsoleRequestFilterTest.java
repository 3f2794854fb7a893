package dev.anvil.gateway.security.accesslog;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleRequestFilterTest {
    @ParameterizedTest
    @CsvSource({
        "anvil-console aws-sdk-java/2, ListObjectsV2, 200, true",
        "anvil-console aws-sdk-java/2, GetBucketCors, 404, true",
        "anvil-console grpc-java-netty/1, DescribeBucket, 403, true",
        "anvil-console aws-sdk-java/2, GetObject, 200, false",
        "anvil-console aws-sdk-java/2, GetObject, 403, false",
        "anvil-console aws-sdk-java/2, GetObject, 503, false",
        "anvil-console aws-sdk-java/2, DeleteObject, 204, false",
        "aws-cli/2, ListObjectsV2, 200, false",
        ", ListObjectsV2, 200, false",
    })
    void omitsOnlyTheExpectedReadsOfTheConsole(String userAgent, String operation, int status, boolean omitted) {
        assertThat(ConsoleRequestFilter.omits(userAgent, operation, status)).isEqualTo(omitted);
    }
}
