package dev.anvil.gateway.backend.cache;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** Counts the look-ups in a cache by their result. */
public final class CacheStatistics {
    /** The result of a look-up. */
    public enum Result {
        /** The cached entry was used. */
        HIT,
        /** The source was asked, because the entry was missing or old. */
        MISS,
        /** The source was not available, so an old entry was used. */
        STALE,
        /** The cache was not available, so the source was asked. */
        UNAVAILABLE
    }

    private final Map<Result, LongAdder> counts = new EnumMap<>(Result.class);

    /** @param results those that the cache can have */
    public CacheStatistics(Result... results) {
        for (Result result : results) {
            counts.put(result, new LongAdder());
        }
    }

    public void count(Result result) {
        Objects.requireNonNull(counts.get(result)).increment();
    }

    public void bindTo(MeterRegistry registry, String cache) {
        counts.forEach((result, count) -> FunctionCounter.builder("anvil.cache.lookups", count, LongAdder::sum)
                .tag("cache", cache)
                .tag("result", result.name().toLowerCase(Locale.ROOT))
                .register(registry));
    }
}
