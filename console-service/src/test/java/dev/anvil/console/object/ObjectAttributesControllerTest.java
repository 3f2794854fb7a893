package dev.anvil.console.object;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

class ObjectAttributesControllerTest {
    private static final Instant NOW = Instant.parse("2026-12-22T08:00:00Z");

    private static CopyObjectRequest copy(HeadObjectResponse head) {
        return ObjectAttributesController.copy(head, Map.of("author", "Ada"), NOW)
                .build();
    }

    @Test
    void changingMetadataKeepsEncryptionRetentionAndOtherHeaders() {
        Instant until = NOW.plusSeconds(60);
        CopyObjectRequest copy = copy(HeadObjectResponse.builder()
                .eTag("\"1\"")
                .metadata(Map.of("author", "Bob"))
                .contentEncoding("gzip")
                .contentDisposition("inline")
                .expiresString("Thu, 01 Dec 2033 16:00:00 GMT")
                .serverSideEncryption(ServerSideEncryption.AWS_KMS)
                .ssekmsKeyId("payroll")
                .objectLockMode(ObjectLockMode.COMPLIANCE)
                .objectLockRetainUntilDate(until)
                .objectLockLegalHoldStatus(ObjectLockLegalHoldStatus.ON)
                .build());
        assertThat(copy.copySourceIfMatch()).isEqualTo("\"1\"");
        assertThat(copy.metadata()).isEqualTo(Map.of("author", "Ada"));
        assertThat(copy.contentEncoding()).isEqualTo("gzip");
        assertThat(copy.contentDisposition()).isEqualTo("inline");
        assertThat(copy.overrideConfiguration().orElseThrow().headers()).containsKey("Expires");
        assertThat(copy.serverSideEncryption()).isEqualTo(ServerSideEncryption.AWS_KMS);
        assertThat(copy.ssekmsKeyId()).isEqualTo("payroll");
        assertThat(copy.objectLockMode()).isEqualTo(ObjectLockMode.COMPLIANCE);
        assertThat(copy.objectLockRetainUntilDate()).isEqualTo(until);
        assertThat(copy.objectLockLegalHoldStatus()).isEqualTo(ObjectLockLegalHoldStatus.ON);
    }

    @Test
    void aRetentionThatHasEndedIsNotRepeated() {
        assertThat(copy(HeadObjectResponse.builder()
                                .objectLockMode(ObjectLockMode.GOVERNANCE)
                                .objectLockRetainUntilDate(NOW.minusSeconds(1))
                                .build())
                        .objectLockMode())
                .isNull();
    }
}
