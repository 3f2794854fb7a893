package dev.anvil.gateway.backend.catalogue;

import dev.anvil.catalogue.bucket.Bucket;
import java.util.List;

/** Buckets of a tenant ordered by name. */
public record BucketPage(List<Bucket> buckets, boolean more) {
    public BucketPage {
        buckets = List.copyOf(buckets);
    }
}
