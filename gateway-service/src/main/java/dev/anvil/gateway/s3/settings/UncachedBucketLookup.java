package dev.anvil.gateway.s3.settings;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.s3.BucketLookup;
import dev.anvil.gateway.s3.S3Request;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import org.springframework.stereotype.Component;

/** Looks up a bucket without the cache, because the setting may have just been changed through another gateway. */
@Component
final class UncachedBucketLookup {
    private final BucketLookup buckets;

    UncachedBucketLookup(BucketLookup buckets) {
        this.buckets = buckets;
    }

    Bucket of(S3Request.OfBucket request) {
        if (request.bucket().id().at() != null) {
            return request.bucket();
        }
        return buckets.findUncached(request.bucket().name())
                .filter(found -> found.isOwnedBy(request.bucket().tenant()))
                .orElseThrow(() -> new S3ErrorException(S3ErrorCode.NO_SUCH_BUCKET)
                        .with("BucketName", request.bucket().name().value()));
    }
}
