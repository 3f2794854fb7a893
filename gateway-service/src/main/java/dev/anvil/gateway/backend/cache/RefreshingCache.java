package dev.anvil.gateway.backend.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.gateway.backend.cache.CacheStatistics.Result;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.memory.MemoryAccount;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cache that refreshes its entries. A fresh entry is returned. An old one is reloaded by the first caller, while the
 * others still use it. If changes may have been missed, every caller reloads the entry. An entry is used longer only if
 * the source is not available. Missing values are not cached.
 */
final class RefreshingCache<K, V> {
    private static final Logger LOG = LoggerFactory.getLogger(RefreshingCache.class);
    /** The interval between attempts while the source is not available. */
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final Function<K, Optional<V>> source;
    private final Ticker ticker;
    private final long freshNanos;
    private final Cache<K, Entry<V>> entries;
    /** Increases when changes may have been missed. Entries of earlier epochs may be outdated. */
    private final AtomicLong epoch = new AtomicLong();
    /** Held while an entry is stored, so that no outdated value is stored after a change has removed the entry. */
    private final ReentrantLock storeLock = new ReentrantLock();

    private final CacheStatistics statistics = new CacheStatistics(Result.HIT, Result.MISS, Result.STALE);

    private volatile long changes;

    /** @param bytesOf the memory that a value needs, including what is parsed from it */
    RefreshingCache(
            CacheSettings settings,
            MemoryAccount memory,
            ToIntFunction<V> bytesOf,
            Ticker ticker,
            Function<K, Optional<V>> source) {
        this.source = source;
        this.ticker = ticker;
        this.freshNanos = settings.fresh().toNanos();
        this.entries = memory.cache(
                (_, entry) -> bytesOf.applyAsInt(entry.value),
                options -> options.expireAfterWrite(settings.outage()).ticker(ticker));
    }

    Optional<V> find(K key) {
        Entry<V> entry = entries.getIfPresent(key);
        if (entry == null) {
            statistics.count(Result.MISS);
            return reload(key);
        }
        boolean stale = entry.epoch < epoch.get();
        boolean mustReload = stale ? entry.mayRetry(ticker.read()) : entry.claimRefresh(ticker.read());
        if (mustReload) {
            return refresh(key, entry);
        }
        statistics.count(entry.hasFailedRefresh() ? Result.STALE : Result.HIT);
        return Optional.of(entry.value);
    }

    CacheStatistics statistics() {
        return statistics;
    }

    Optional<V> reload(K key) {
        long epochBefore = epoch.get();
        long changesBefore = changes;
        Optional<V> found = load(key).map(loaded -> cachedIfEqual(key, loaded));
        if (found.isEmpty()) {
            entries.invalidate(key);
        } else {
            store(key, new Entry<>(found.get(), epochBefore, ticker.read() + freshNanos), changesBefore);
        }
        return found;
    }

    /** If a change arrived while the value was loaded, it may affect this key, so the value is not cached. */
    private void store(K key, Entry<V> entry, long changesBefore) {
        storeLock.lock();
        try {
            if (changes == changesBefore) {
                entries.put(key, entry);
            }
        } finally {
            storeLock.unlock();
        }
    }

    /**
     * Keeps the object of an unchanged entry, because documents that were parsed from it are cached by its identity.
     */
    private V cachedIfEqual(K key, V loaded) {
        Entry<V> entry = entries.getIfPresent(key);
        return entry != null && entry.value.equals(loaded) ? entry.value : loaded;
    }

    private Optional<V> load(K key) {
        try {
            return source.apply(key);
        } catch (ServiceFailure e) {
            throw e.kind() == ServiceFailure.Kind.UNAVAILABLE && !e.is(RefusalReason.NO_PRIMARY)
                    ? RefusalReason.CATALOGUE_AWAY.failure(String.valueOf(e.getMessage()), e)
                    : e;
        }
    }

    void invalidate(K key) {
        countChange();
        entries.invalidate(key);
    }

    /** Removes all entries whose value matches. */
    void invalidateIf(Predicate<V> condition) {
        countChange();
        entries.asMap().values().removeIf(entry -> condition.test(entry.value));
    }

    private void countChange() {
        storeLock.lock();
        try {
            changes++;
        } finally {
            storeLock.unlock();
        }
    }

    /** Marks all entries as possibly outdated. They are still used if the source is not available. */
    void markAllStale() {
        epoch.incrementAndGet();
    }

    private Optional<V> refresh(K key, Entry<V> entry) {
        Result result = Result.MISS;
        try {
            return reload(key);
        } catch (ServiceFailure e) {
            if (e.kind() != ServiceFailure.Kind.UNAVAILABLE) {
                throw e;
            }
            LOG.debug("Using an expired cache entry, because the refresh failed: {}", e.getMessage());
            entry.retryAfter(ticker.read() + RETRY.toNanos());
            result = Result.STALE;
            return Optional.of(entry.value);
        } finally {
            statistics.count(result);
        }
    }

    private static final class Entry<V> {
        private final V value;
        private final long epoch;
        private final AtomicLong refreshAtNanos;
        /** 0 unless a refresh has failed. */
        private volatile long retryAfterNanos;

        Entry(V value, long epoch, long refreshAtNanos) {
            this.value = value;
            this.epoch = epoch;
            this.refreshAtNanos = new AtomicLong(refreshAtNanos);
        }

        /** Returns true to one caller whenever the entry has become old. */
        boolean claimRefresh(long now) {
            long due = refreshAtNanos.get();
            return now - due >= 0 && refreshAtNanos.compareAndSet(due, now + RETRY.toNanos());
        }

        boolean hasFailedRefresh() {
            return retryAfterNanos != 0;
        }

        boolean mayRetry(long now) {
            return !hasFailedRefresh() || now - retryAfterNanos >= 0;
        }

        void retryAfter(long nanos) {
            retryAfterNanos = nanos;
        }
    }
}
