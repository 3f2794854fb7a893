package dev.anvil.gateway.backend.cache;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.model.BucketName;
import java.util.Optional;

/** Looks up buckets of all owners by name. The result may be a few seconds old. */
@FunctionalInterface
public interface BucketLookup {
    Optional<Bucket> find(BucketName name);

    /** Bypasses all caches, for callers that have found the cached entry to be outdated. */
    default Optional<Bucket> findUncached(BucketName name) {
        return find(name);
    }
}
