package dev.anvil.gateway.backend.cache;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.anvil.catalogue.bucket.Bucket;
import java.util.function.Function;

/**
 * Caches a value that is parsed from a bucket's settings. The cached bucket record is the (weak) key, so a value lives
 * as long as the settings that it was parsed from. It is a soft reference, because the garbage collector removes the
 * weak keys before the cache releases their values.
 */
public final class ParsedSettings<T> {
    private final LoadingCache<Bucket, T> parsed;

    /** @param parser must not reference the bucket in its result, otherwise neither would be garbage collected */
    public ParsedSettings(Function<Bucket, T> parser) {
        // The default executor would wake another thread after every few reads.
        parsed = Caffeine.newBuilder()
                .executor(Runnable::run)
                .weakKeys()
                .softValues()
                .build(parser::apply);
    }

    public T of(Bucket bucket) {
        return parsed.get(bucket);
    }
}
