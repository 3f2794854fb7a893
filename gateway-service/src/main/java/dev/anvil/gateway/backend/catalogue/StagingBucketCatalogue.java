package dev.anvil.gateway.backend.catalogue;

import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import org.jspecify.annotations.Nullable;

/** Buckets without a name, in which objects are collected that become visible in another bucket at once. */
public interface StagingBucketCatalogue {
    /**
     * Its objects count towards the quotas of the target. The caller must publish or delete it. If that fails, or this
     * process ends, the catalogue deletes it after some minutes.
     */
    BucketId create(BucketId target);

    /**
     * Returns when all objects are visible in the target.
     *
     * @param retention of the new versions, or null
     * @param caller for the audit log
     */
    void publish(BucketId staging, Bucket target, @Nullable Retention retention, Author author, String caller);

    void delete(BucketId staging);
}
