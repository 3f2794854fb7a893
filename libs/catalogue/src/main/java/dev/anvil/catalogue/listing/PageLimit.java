package dev.anvil.catalogue.listing;

import dev.anvil.runtime.failure.ServiceFailure;

/** The largest page size, which also limits the number of objects in one request. */
public final class PageLimit {
    public static final int MAX = 1_000;

    private PageLimit() {}

    public static void require(int limit) {
        if (limit < 0 || limit > MAX) {
            throw ServiceFailure.invalid("a page has 0 to " + MAX + " entries, not " + limit);
        }
    }
}
