package dev.anvil.gateway.cache;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.catalogue.BucketCatalogue;
import dev.anvil.gateway.catalogue.CatalogueChangeListener;
import dev.anvil.gateway.s3.BucketLookup;
import dev.anvil.model.BucketName;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** A cache of buckets by name. */
@Component
final class CachedBuckets implements BucketLookup, CatalogueChangeListener, MeterBinder {
    private final RefreshingCache<BucketName, Bucket> cache;

    CachedBuckets(CacheSettings settings, MemoryBudget memory, Ticker ticker, BucketCatalogue catalogue) {
        this.cache = new RefreshingCache<>(
                settings, memory.openShare("buckets", MemoryArea.HEAP, 4), CacheWeights::of, ticker, catalogue::find);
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
    public void everythingChanged() {
        cache.markAllStale();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        cache.statistics().bindTo(registry, "buckets");
    }
}
