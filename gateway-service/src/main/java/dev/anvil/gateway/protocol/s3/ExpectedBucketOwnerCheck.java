package dev.anvil.gateway.protocol.s3;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;

/** Verifies {@code x-amz-expected-bucket-owner}. */
public final class ExpectedBucketOwnerCheck {
    private ExpectedBucketOwnerCheck() {}

    public static void require(S3Request request) {
        if (request instanceof S3Request.WithBucket target) {
            require(request.context(), target.bucket(), "x-amz-expected-bucket-owner");
        }
    }

    public static void requireOfSource(S3RequestContext context, Bucket source) {
        require(context, source, "x-amz-source-expected-bucket-owner");
    }

    private static void require(S3RequestContext context, Bucket bucket, String header) {
        context.header(header).ifPresent(expected -> {
            if (!isOwner(expected, bucket, context.caller())) {
                throw new S3ErrorException(S3ErrorCode.ACCESS_DENIED);
            }
        });
    }

    /** Accepts the ids of the owner, and its name and account id if the caller belongs to the same tenant. */
    private static boolean isOwner(String expected, Bucket bucket, Caller caller) {
        return expected.equals(bucket.ownerId())
                || expected.equals(bucket.tenant().toString())
                || caller instanceof Caller.User user
                        && Authorizer.isBucketOwner(user, bucket)
                        && user.tenant().accountNames().contains(expected);
    }
}
