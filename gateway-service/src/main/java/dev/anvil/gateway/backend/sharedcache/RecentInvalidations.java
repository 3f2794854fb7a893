package dev.anvil.gateway.backend.sharedcache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.gateway.backend.sharedcache.SharedCache.Kind;
import dev.anvil.model.TenantId;
import java.time.Duration;

/**
 * Keys and tenants that changed so recently that the shared cache may contain an older entry. Entries expire after a
 * fixed time, after which no older one can exist.
 */
final class RecentInvalidations {
    /** Above this number all keys count as changed. */
    private static final int MAX_CHANGES = 10_000;

    private record Changed(Kind kind, String key) {}

    private final Ticker ticker;
    private final long lifetimeNanos;
    private final Cache<Object, Boolean> changed;
    private volatile long allChangedUntil;

    RecentInvalidations(Duration entryLifetime, Ticker ticker) {
        this.ticker = ticker;
        this.lifetimeNanos = entryLifetime.toNanos();
        this.allChangedUntil = ticker.read();
        this.changed = Caffeine.newBuilder()
                .expireAfterWrite(entryLifetime)
                .ticker(ticker)
                .build();
    }

    void add(Kind kind, String key) {
        add(new Changed(kind, key));
    }

    void add(TenantId tenant) {
        add((Object) tenant);
    }

    private void add(Object subject) {
        changed.put(subject, true);
        if (changed.estimatedSize() > MAX_CHANGES) {
            addAll();
            changed.invalidateAll();
        }
    }

    void addAll() {
        allChangedUntil = ticker.read() + lifetimeNanos;
    }

    boolean contains(Kind kind, String key) {
        return ticker.read() - allChangedUntil < 0 || changed.getIfPresent(new Changed(kind, key)) != null;
    }

    boolean contains(TenantId tenant) {
        return changed.getIfPresent(tenant) != null;
    }
}
