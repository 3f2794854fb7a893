package dev.anvil.gateway.backend.sharedcache;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.gateway.backend.cache.CacheStatistics;
import dev.anvil.gateway.backend.cache.CacheStatistics.Result;
import dev.anvil.gateway.backend.cache.InvalidationListener;
import dev.anvil.model.BucketName;
import dev.anvil.model.TenantId;
import io.lettuce.core.RedisException;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.StatefulRedisConnection;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cache in Redis. The lifetime of an entry starts before it is loaded from the catalogue, by the clock of Redis, and
 * an entry that arrives after its lifetime is not stored. Entries are therefore never older than their lifetime, and
 * after a change it is sufficient to ignore the cache for that long.
 */
final class RedisCache implements SharedCache, InvalidationListener, MeterBinder {
    private static final Logger LOG = LoggerFactory.getLogger(RedisCache.class);
    private static final String READ = """
            local now = redis.call('TIME')
            return {redis.call('GET', KEYS[1]) or '', now[1] * 1000 + math.floor(now[2] / 1000)}""";
    private static final String WRITE = """
            local now = redis.call('TIME')
            local left = ARGV[2] + ARGV[3] - (now[1] * 1000 + math.floor(now[2] / 1000))
            if left > 0 then redis.call('SET', KEYS[1], ARGV[1], 'PX', left) end
            return left""";

    private final RedisCacheConnection cacheConnection;
    private final SharedCacheCipher cipher;
    private final byte[] lifetimeMillis;
    private final RecentInvalidations invalidations;
    private final CacheStatistics statistics = new CacheStatistics(Result.HIT, Result.MISS, Result.UNAVAILABLE);

    RedisCache(RedisCacheConnection cacheConnection, SharedCacheCipher cipher, Duration entryLifetime, Ticker ticker) {
        this.cacheConnection = cacheConnection;
        this.cipher = cipher;
        this.lifetimeMillis = ascii(entryLifetime.toMillis());
        this.invalidations = new RecentInvalidations(entryLifetime, ticker);
    }

    /**
     * The result of a read.
     *
     * @param encrypted the entry, or an empty array if there is none
     * @param readMillis the time of the read by the clock of Redis
     */
    private record CachedEntry(byte[] encrypted, long readMillis) {}

    @Override
    public byte[] find(Kind kind, String key, Supplier<byte[]> source) {
        if (invalidations.contains(kind, key)) {
            statistics.count(Result.MISS);
            return source.get();
        }
        byte[] name = cipher.nameOf(kind, key);
        CachedEntry entry = read(name);
        if (entry == null) {
            statistics.count(Result.UNAVAILABLE);
            return source.get();
        }
        Optional<byte[]> cached = cipher.decrypt(name, entry.encrypted());
        // Checked again, because a change may have been announced in the meantime.
        if (cached.isPresent() && !invalidations.contains(kind, key)) {
            statistics.count(Result.HIT);
            return cached.get();
        }
        statistics.count(Result.MISS);
        byte[] loaded = source.get();
        if (!invalidations.contains(kind, key)) {
            write(name, cipher.encrypt(name, loaded), entry.readMillis());
        }
        return loaded;
    }

    /** Returns null if Redis is not available. */
    private @Nullable CachedEntry read(byte[] name) {
        StatefulRedisConnection<byte[], byte[]> connection = cacheConnection.connection();
        if (connection == null) {
            return null;
        }
        try {
            List<?> response = connection.sync().eval(READ, ScriptOutputType.MULTI, new byte[][] {name});
            return new CachedEntry((byte[]) response.get(0), (Long) response.get(1));
        } catch (RedisException e) {
            cacheConnection.failed(e);
            return null;
        }
    }

    /** Does not wait for the result. */
    private void write(byte[] name, byte[] encrypted, long readMillis) {
        StatefulRedisConnection<byte[], byte[]> connection = cacheConnection.connection();
        if (connection == null) {
            return;
        }
        try {
            connection
                    .async()
                    .eval(
                            WRITE,
                            ScriptOutputType.INTEGER,
                            new byte[][] {name},
                            encrypted,
                            ascii(readMillis),
                            lifetimeMillis)
                    .whenComplete((_, failure) -> {
                        if (failure != null) {
                            LOG.debug("Cannot write to the shared cache: {}", failure.getMessage());
                        }
                    });
        } catch (RedisException e) {
            cacheConnection.failed(e);
        }
    }

    private static byte[] ascii(long number) {
        return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public void bucketChanged(BucketName bucket) {
        invalidations.add(Kind.BUCKET, bucket.value());
    }

    @Override
    public void credentialChanged(String clientId) {
        invalidations.add(Kind.CREDENTIAL, clientId);
    }

    @Override
    public void identitiesChanged(TenantId tenant) {
        invalidations.add(tenant);
    }

    @Override
    public boolean mayBeOutdated(TenantId tenant) {
        return invalidations.contains(tenant);
    }

    @Override
    public void everythingChanged() {
        invalidations.addAll();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        statistics.bindTo(registry, "shared");
    }
}
