package dev.anvil.runtime.memory;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Weigher;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * A part of the {@link MemoryBudget} with a name and a limit. Either callers reserve bytes before they allocate them,
 * or a cache evicts its entries at the limit, or the owner limits the number of its items to {@link #maxItems}.
 */
public final class MemoryAccount {
    private final String name;
    private final MemoryArea area;
    private final long maxBytes;
    private final int percent;
    private final AtomicLong reserved = new AtomicLong();
    private final List<Runnable> pools = new CopyOnWriteArrayList<>();
    private volatile LongSupplier usedOutside = () -> 0;

    /** @param percent the part of the memory for clients, or 0 if the size is fixed */
    MemoryAccount(String name, MemoryArea area, long maxBytes, int percent) {
        this.name = name;
        this.area = area;
        this.maxBytes = maxBytes;
        this.percent = percent;
    }

    public String name() {
        return name;
    }

    public MemoryArea area() {
        return area;
    }

    public long maxBytes() {
        return maxBytes;
    }

    int percent() {
        return percent;
    }

    public long usedBytes() {
        return reserved.get() + usedOutside.getAsLong();
    }

    /** Returns false, and reserves nothing, if fewer bytes are free. */
    public boolean tryReserve(long bytes) {
        long before;
        do {
            before = reserved.get();
            if (bytes < 0 || bytes > maxBytes - before) {
                return false;
            }
        } while (!reserved.compareAndSet(before, before + bytes));
        return true;
    }

    /** Releases bytes that {@link #tryReserve} has reserved. */
    public void release(long bytes) {
        if (reserved.addAndGet(-bytes) < 0) {
            throw new IllegalStateException("more bytes were released than reserved in the account '" + name + "'");
        }
    }

    /** Returns how many items of this size the account has space for, at least one. */
    public int maxItems(long bytesPerItem) {
        return Math.clamp(maxBytes / bytesPerItem, 1, Integer.MAX_VALUE);
    }

    /** Counts bytes whose limit the owner applies, for example connections times the size of their buffers. */
    public void countOutside(LongSupplier usedBytes) {
        usedOutside = usedBytes;
    }

    /** Registers how a pool in this account drops its unused buffers. Requests may run at the same time. */
    public void whenIdle(Runnable emptyPool) {
        pools.add(emptyPool);
    }

    void emptyPools() {
        pools.forEach(Runnable::run);
    }

    /**
     * Creates a cache that evicts entries when they need more bytes than the account has.
     *
     * @param options sets all options except the size, for example the expiry
     */
    public <K, V> Cache<K, V> cache(Weigher<K, V> bytesOfEntry, UnaryOperator<Caffeine<Object, Object>> options) {
        // Evicts on the calling thread. Otherwise hundreds of entries could be added before the next eviction.
        Cache<K, V> cache = options.apply(Caffeine.newBuilder().executor(Runnable::run))
                .maximumWeight(maxBytes)
                .weigher(bytesOfEntry)
                .build();
        countOutside(() -> cache.policy()
                .eviction()
                .map(eviction -> eviction.weightedSize().orElse(0))
                .orElse(0L));
        return cache;
    }
}
