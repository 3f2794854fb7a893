package dev.anvil.gateway.backend.cache;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.catalogue.BucketCatalogue;
import dev.anvil.model.BucketName;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.springframework.stereotype.Component;

/** A cache of buckets by name. */
@Component
final class CachedBuckets implements BucketLookup, InvalidationListener, MeterBinder {
    /** Large settings exist in several copies while they are read, which the account of the cache does not include. */
    private static final int MAX_LOADS = 6;

    private static final Duration LOAD_WAIT = Duration.ofSeconds(3);

    private final Semaphore loads = new Semaphore(MAX_LOADS, true);
    private final RefreshingCache<BucketName, Bucket> cache;

    CachedBuckets(CacheSettings settings, MemoryBudget memory, Ticker ticker, BucketCatalogue catalogue) {
        this.cache = new RefreshingCache<>(
                settings,
                memory.openShare("buckets", MemoryArea.HEAP, 4),
                CacheWeights::of,
                ticker,
                name -> load(catalogue, name));
    }

    private Optional<Bucket> load(BucketCatalogue catalogue, BucketName name) {
        try {
            if (!loads.tryAcquire(LOAD_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw RefusalReason.CATALOGUE_AWAY.failure("too many buckets are being looked up: try again");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ServiceFailure.unavailable("interrupted while waiting to look up a bucket", e);
        }
        try {
            return catalogue.find(name);
        } finally {
            loads.release();
        }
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
