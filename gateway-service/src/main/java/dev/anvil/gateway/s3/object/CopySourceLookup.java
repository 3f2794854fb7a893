package dev.anvil.gateway.s3.object;

import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.cache.BucketLookup;
import dev.anvil.gateway.s3.ExpectedBucketOwnerCheck;
import dev.anvil.gateway.s3.PointInTimeBucket;
import dev.anvil.gateway.s3.S3Request;
import dev.anvil.gateway.s3.S3RequestAuthorizer;
import dev.anvil.gateway.s3.S3RequestContext;
import dev.anvil.gateway.s3.header.CopySource;
import dev.anvil.gateway.s3.header.ReadPreconditions;
import dev.anvil.model.ByteSelection;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Looks up the source of a copy, after checking the caller's permission and the conditions. */
@Component
public final class CopySourceLookup {
    /** The source of a copy. */
    public record Source(CopySource requested, Bucket bucket, ObjectVersion version) {}

    private final BucketLookup buckets;
    private final ObjectLookup objects;
    private final S3RequestAuthorizer access;

    CopySourceLookup(BucketLookup buckets, ObjectLookup objects, S3RequestAuthorizer access) {
        this.buckets = buckets;
        this.objects = objects;
        this.access = access;
    }

    /**
     * Returns the source that the request names.
     *
     * @param bytes the bytes that will be read; null if none
     */
    public Source find(S3Request.OfObject request, @Nullable ByteSelection bytes) {
        S3RequestContext context = request.context();
        CopySource requested = CopySource.of(context.headers());
        Bucket present = buckets.find(PointInTimeBucket.presentName(requested.bucket()))
                .orElseThrow(() -> new S3ErrorException(S3ErrorCode.NO_SUCH_BUCKET)
                        .with("BucketName", requested.bucket().value()));
        Bucket bucket = present;
        Optional<PointInTimeBucket> past = PointInTimeBucket.of(requested.bucket());
        if (past.isPresent()) {
            access.authorizePast(context, present, requested.key());
            bucket = past.get().viewOf(present);
        }
        access.authorizeSource(context, bucket, requested.key(), requested.version() != null);
        ExpectedBucketOwnerCheck.requireOfSource(context, bucket);
        requireSameRegion(bucket, request.bucket());
        ObjectVersion version = lookUp(context, bucket, requested, bytes);
        access.authorizeSource(context, bucket, version, requested.version() != null);
        // For a copy, "not modified" is a failed condition.
        ReadPreconditions conditions = ReadPreconditions.ofSource(context.headers());
        ReadPreconditions.Result result = conditions.evaluate(version.etag(), version.modified());
        if (result != ReadPreconditions.Result.PROCEED) {
            throw conditions.error(result);
        }
        return new Source(requested, bucket, version);
    }

    /** Authorizes a copy that includes the tags of its source. */
    void requireCopyOfTags(S3Request.OfObject request, Source source) {
        if (!source.version().attributes().tags().isEmpty()) {
            access.requireCopyOfTags(
                    request,
                    source.bucket(),
                    source.version(),
                    source.requested().version() != null);
        }
    }

    /** A copy can only refer to blobs in the same region. */
    private static void requireSameRegion(Bucket source, Bucket destination) {
        if (!source.region().equals(destination.region())) {
            throw new S3ErrorException(
                    S3ErrorCode.NOT_IMPLEMENTED,
                    "Copying between regions is not implemented. The source is in the region " + source.region()
                            + " and the destination in "
                            + destination.region()
                            + ". Download the object and upload it to the destination.");
        }
    }

    private ObjectVersion lookUp(
            S3RequestContext context, Bucket bucket, CopySource requested, @Nullable ByteSelection bytes) {
        try {
            return objects.find(bucket, requested.key(), requested.version(), bytes);
        } catch (S3ErrorException e) {
            if (e.code() == S3ErrorCode.METHOD_NOT_ALLOWED) {
                throw new S3ErrorException(
                        S3ErrorCode.INVALID_REQUEST,
                        "The source of a copy request may not specifically refer to a delete marker by version id.");
            }
            throw e.code() == S3ErrorCode.NO_SUCH_KEY || e.code() == S3ErrorCode.NO_SUCH_VERSION
                    ? access.notFoundOrDenied(context, bucket, requested.key(), e)
                    : e;
        }
    }
}
