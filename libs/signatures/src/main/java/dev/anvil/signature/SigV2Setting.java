package dev.anvil.signature;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;

/** Whether signature version 2 is accepted for requests, presigned URLs and forms. */
public record SigV2Setting(boolean accepted) {
    void requireAccepted() {
        if (!accepted) {
            throw new S3ErrorException(S3ErrorCode.UNSUPPORTED_SIGNATURE);
        }
    }
}
