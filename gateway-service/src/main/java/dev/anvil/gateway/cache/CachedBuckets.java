package dev.anvil.gateway.cache;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.catalogue.BucketCatalogue;
import dev.anvil.gateway.catalogue.CatalogueChangeListener;
import dev.anvil.gateway.s3.BucketLookup;
import dev.anvil.model.BucketName;
import dev.anvil.runtime.memory.MemoryAccount;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Optional;

/** A cache of buckets by name. */
final class CachedBuckets implements BucketLookup, CatalogueChangeListener, MeterBinder {
    private final RefreshingCache<BucketName, Bucket> cache;

    CachedBuckets(CacheSettings settings, MemoryAccount memory, Ticker ticker, BucketCatalogue catalogue) {
        this.cache = new RefreshingCache<>(settings, memory, CacheWeights::of, ticker, catalogue::find);
    }

    @Override
    public Optional<Bucket> find(BucketName name) {
        return cache.find(name);
    }

    @Override
    public Optional<Bucket> findUncached(BucketName name) {
        return cache.reload(name);
    }

    @Override
    public void bucketChanged(BucketName bucket) {
        cache.invalidate(bucket);
    }

    @Override
    public void credentialChanged(String clientId) {}

    @Override
    public void everythingChanged() {
        cache.markAllStale();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        cache.statistics().bindTo(registry, "buckets");
    }
}
