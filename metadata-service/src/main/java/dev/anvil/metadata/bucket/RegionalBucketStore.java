package dev.anvil.metadata.bucket;

import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The regional row of a bucket, which commits of objects check. All operations are idempotent. */
public interface RegionalBucketStore {
    /** Creates the row, after which objects can be stored. Does nothing if it exists. */
    void create(BucketId bucket, Versioning versioning);

    /**
     * Marks the bucket as deleted if it contains no versions and no delete markers; incomplete uploads are removed with
     * it. Concurrent commits either complete first, and then the bucket is not empty, or are refused. If the call is
     * interrupted, the next one removes the remaining uploads.
     *
     * @return true if the bucket is deleted, also if it was deleted before or never existed
     */
    boolean markDeletedIfEmpty(BucketId bucket);

    /** Returns how long the bucket keeps its history, and so how long it can be brought back after its deletion. */
    Duration historyRetention(BucketId bucket);

    /** Reverts {@link #markDeletedIfEmpty}. */
    void undelete(BucketId bucket);

    /** @return false if the bucket does not exist or is deleted */
    boolean setVersioning(BucketId bucket, Versioning versioning);

    /** Returns whether another store has sent replicas to the bucket in the last minutes. */
    boolean receivesReplicas(BucketId bucket);

    /** Starts or stops recording events. Null: the bucket has no notifications. */
    void setNotifications(BucketId bucket, BucketName name, @Nullable String notifications);

    /**
     * Returns whether the bucket was deleted. Returns false for an unknown bucket, because callers release the name of
     * a deleted one.
     */
    boolean isDeleted(BucketId bucket);
}
