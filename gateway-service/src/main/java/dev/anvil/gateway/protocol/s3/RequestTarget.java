package dev.anvil.gateway.protocol.s3;

import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;

/** The bucket and key that the host and path of a request name. */
public sealed interface RequestTarget {
    record Account() implements RequestTarget {}

    record OfBucket(BucketName bucket) implements RequestTarget {}

    record OfObject(BucketName bucket, ObjectKey key) implements RequestTarget {}

    static RequestTarget of(String bucket, String key) {
        if (bucket.isEmpty()) {
            return new Account();
        }
        if (!BucketName.isValid(bucket)) {
            throw invalidName(bucket);
        }
        BucketName name = new BucketName(bucket);
        if (key.isEmpty()) {
            return new OfBucket(name);
        }
        if (!ObjectKey.isWithinLimit(key)) {
            throw new S3ErrorException(S3ErrorCode.KEY_TOO_LONG)
                    .with("MaxSizeAllowed", String.valueOf(ObjectKey.MAX_BYTES));
        }
        if (key.indexOf('\0') >= 0) {
            throw new S3ErrorException(S3ErrorCode.INVALID_URI, "A key cannot contain the character U+0000.");
        }
        return new OfObject(name, new ObjectKey(key));
    }

    private static S3ErrorException invalidName(String bucket) {
        S3ErrorException error = BucketName.isReserved(bucket)
                ? new S3ErrorException(
                        S3ErrorCode.INVALID_BUCKET_NAME,
                        "The bucket name '" + bucket + "' is reserved, because /" + bucket
                                + " is the path of the readiness check.")
                : new S3ErrorException(S3ErrorCode.INVALID_BUCKET_NAME);
        return error.with("BucketName", bucket);
    }

    default boolean canBe(ResourceLevel level) {
        return switch (this) {
            case Account _ -> level == ResourceLevel.ACCOUNT;
            case OfBucket _ -> level == ResourceLevel.BUCKET || level == ResourceLevel.NEW_BUCKET;
            case OfObject _ -> level == ResourceLevel.OBJECT;
        };
    }
}
