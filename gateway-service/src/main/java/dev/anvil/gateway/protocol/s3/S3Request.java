package dev.anvil.gateway.protocol.s3;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;

/**
 * A parsed, authenticated and authorized request. Its type corresponds to the {@link ResourceLevel} of the operation,
 * so that a handler for objects always receives a key.
 */
public sealed interface S3Request {
    S3RequestContext context();

    /** A request for an existing bucket or one of its objects. */
    sealed interface WithBucket extends S3Request {
        Bucket bucket();
    }

    /** A request without a bucket. */
    record OfAccount(S3RequestContext context) implements S3Request {}

    /** A request for a bucket that may not exist. */
    record OfNewBucket(S3RequestContext context, BucketName name) implements S3Request {}

    /** A request for an existing bucket. */
    record OfBucket(S3RequestContext context, Bucket bucket) implements WithBucket {}

    /** A request for an object, which may not exist, in an existing bucket. */
    record OfObject(S3RequestContext context, Bucket bucket, ObjectKey key) implements WithBucket {
        public Resource.OfObject resource() {
            return new Resource.OfObject(bucket, key);
        }
    }
}
