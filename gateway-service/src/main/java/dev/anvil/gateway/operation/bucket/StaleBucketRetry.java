package dev.anvil.gateway.operation.bucket;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.model.PointInTime;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/**
 * Calls the catalogue for the contents of a bucket. A bucket that was deleted and created again has another id; if the
 * cached id is outdated, the call is repeated with the new one.
 */
@Component
public final class StaleBucketRetry {
    private final BucketLookup buckets;

    StaleBucketRetry(BucketLookup buckets) {
        this.buckets = buckets;
    }

    public <T> T call(Bucket bucket, Function<Bucket, T> call) {
        try {
            return call.apply(bucket);
        } catch (ServiceFailure e) {
            if (!e.is(RefusalReason.NO_SUCH_BUCKET)) {
                throw e;
            }
            PointInTime at = bucket.id().at();
            if (at != null) {
                // The current id would name the present.
                throw new S3ErrorException(
                                S3ErrorCode.NO_SUCH_BUCKET,
                                "The bucket '" + bucket.name() + "' has no snapshot or state at " + at + ".",
                                e)
                        .with(
                                "BucketName",
                                at.nameOf(bucket.name()).orElse(bucket.name()).value());
            }
            return call.apply(currentBucket(bucket, e));
        }
    }

    private Bucket currentBucket(Bucket stale, ServiceFailure failure) {
        Bucket current = buckets.findUncached(stale.name())
                .filter(found -> !found.id().equals(stale.id()))
                .orElseThrow(() -> new S3ErrorException(
                                S3ErrorCode.NO_SUCH_BUCKET, S3ErrorCode.NO_SUCH_BUCKET.message(), failure)
                        .with("BucketName", stale.name().value()));
        // The request was authorized only for the bucket of the previous owner.
        if (!current.isOwnedBy(stale.tenant())) {
            throw new S3ErrorException(S3ErrorCode.ACCESS_DENIED, S3ErrorCode.ACCESS_DENIED.message(), failure);
        }
        return current;
    }
}
