package dev.anvil.catalogue.listing;

import dev.anvil.model.BucketId;

/** Requests a page of current versions: the keys and common prefixes that follow {@code after}. */
public record ListQuery(BucketId bucket, String prefix, String delimiter, String after, int limit) {
    public ListQuery {
        PageLimit.require(limit);
    }
}
