package dev.anvil.gateway.background.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.services.s3.model.S3Exception;

class ReplicationErrorClassifierTest {
    @ParameterizedTest
    @CsvSource({
        "403, AccessDenied, false",
        "400, InvalidArgument, false",
        "501, NotImplemented, false",
        "403, InvalidAccessKeyId, true",
        "403, SignatureDoesNotMatch, true",
        "403, , true",
        "404, NoSuchBucket, true",
        "409, InvalidBucketState, true",
        "503, SlowDown, true"
    })
    void onlyErrorsOfTheWholeBucketPauseIt(int status, String code, boolean pauses) {
        var error = S3Exception.builder()
                .statusCode(status)
                .awsErrorDetails(AwsErrorDetails.builder().errorCode(code).build())
                .build();
        assertThat(ReplicationErrorClassifier.isTargetUnavailable((S3Exception) error))
                .isEqualTo(pauses);
    }
}
