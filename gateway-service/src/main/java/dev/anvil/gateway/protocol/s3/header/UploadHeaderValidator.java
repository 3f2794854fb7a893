package dev.anvil.gateway.protocol.s3.header;

import dev.anvil.gateway.operation.body.RequestBody;
import dev.anvil.gateway.operation.object.ObjectPut;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;

/** Checks the headers of requests whose bodies become objects or parts. */
public final class UploadHeaderValidator {
    /** S3's limit for an object that is uploaded at once, and for a part. */
    public static final long MAX_BYTES = ObjectPut.MAX_BYTES;

    private UploadHeaderValidator() {}

    /** A body without a declared length is measured while it is written. */
    public static void requireLength(RequestHeaders headers, RequestBody body) {
        if (body.length().isEmpty() && !headers.contains("transfer-encoding")) {
            throw new S3ErrorException(S3ErrorCode.MISSING_CONTENT_LENGTH);
        }
        long length = body.length().orElse(0);
        if (length > MAX_BYTES) {
            throw new S3ErrorException(S3ErrorCode.ENTITY_TOO_LARGE)
                    .with("ProposedSize", Long.toString(length))
                    .with("MaxSizeAllowed", Long.toString(MAX_BYTES));
        }
    }

    public static void requireCopyable(long bytes) {
        if (bytes > MAX_BYTES) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    "The specified copy source is larger than the maximum allowable size for a copy source: "
                            + MAX_BYTES);
        }
    }
}
