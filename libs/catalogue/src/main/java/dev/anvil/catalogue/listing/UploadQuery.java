package dev.anvil.catalogue.listing;

import dev.anvil.model.BucketId;

/** Requests a page of uploads ordered by key and creation time. Empty markers request the first page. */
public record UploadQuery(
        BucketId bucket, String prefix, String delimiter, String keyMarker, String uploadMarker, int limit) {
    public UploadQuery {
        PageLimit.require(limit);
    }

    /** Returns the same query for another bucket. */
    public UploadQuery withBucket(BucketId other) {
        return new UploadQuery(other, prefix, delimiter, keyMarker, uploadMarker, limit);
    }
}
