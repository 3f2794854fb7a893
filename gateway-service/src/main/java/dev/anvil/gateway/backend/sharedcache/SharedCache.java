package dev.anvil.gateway.backend.sharedcache;

import dev.anvil.model.TenantId;
import java.util.function.Supplier;

/** A cache of catalogue entries that several gateways share. */
@FunctionalInterface
public interface SharedCache {
    /** A cache that stores nothing. */
    SharedCache NONE = (_, _, source) -> source.get();

    /** The kinds of entries. */
    enum Kind {
        CREDENTIAL,
        BUCKET
    }

    /** Returns the cached entry, or loads it from the source. Exceptions of the source are not cached. */
    byte[] find(Kind kind, String key, Supplier<byte[]> source);

    /** Returns whether identities of the tenant changed so recently that its cached credentials may be outdated. */
    default boolean mayBeOutdated(TenantId tenant) {
        return false;
    }
}
