package dev.anvil.catalogue.listing;

import dev.anvil.model.BucketId;

/**
 * Requests a page of all versions and delete markers, ordered by key, newest first. Empty markers request the first
 * page.
 */
public record VersionQuery(
        BucketId bucket, String prefix, String delimiter, String keyMarker, String versionMarker, int limit) {
    public VersionQuery {
        PageLimit.require(limit);
    }

    /** Returns the same query for another bucket. */
    public VersionQuery withBucket(BucketId other) {
        return new VersionQuery(other, prefix, delimiter, keyMarker, versionMarker, limit);
    }
}
