package dev.anvil.gateway.backend.sharedcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.gateway.backend.sharedcache.SharedCache.Kind;
import dev.anvil.model.TenantId;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.ByteArrayCodec;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two gateways share a real Redis server. */
@RunsIn(Level.CI)
class RedisCacheIT {
    private static final Duration FRESH = Duration.ofMillis(600);
    private static final byte[] KEY = "0123456789abcdef0123456789abcdef".getBytes(StandardCharsets.US_ASCII);
    private static final String USER = "AKIASHAREDAPP";

    private final AtomicInteger queries = new AtomicInteger();
    private volatile String storedSecret = "secret-one";
    private RedisServer redis;
    private RedisCacheConnection linkOfOne;
    private RedisCacheConnection linkOfTwo;
    private RedisCache one;
    private RedisCache two;

    @BeforeEach
    void start() throws Exception {
        redis = RedisServer.start();
        linkOfOne = new RedisCacheConnection(RedisURI.create(redis.url()), SslOptions.create(), Ticker.systemTicker());
        linkOfTwo = new RedisCacheConnection(RedisURI.create(redis.url()), SslOptions.create(), Ticker.systemTicker());
        one = new RedisCache(linkOfOne, new SharedCacheCipher(KEY), FRESH, Ticker.systemTicker());
        two = new RedisCache(linkOfTwo, new SharedCacheCipher(KEY), FRESH, Ticker.systemTicker());
        await().until(() -> linkOfOne.connection() != null && linkOfTwo.connection() != null);
    }

    @AfterEach
    void stop() throws Exception {
        if (redis != null) {
            linkOfOne.close();
            linkOfTwo.close();
            redis.close();
        }
    }

    @Test
    void gatewaysShareEntries() throws Exception {
        find(one, USER);
        await().until(() -> {
            int before = queries();
            find(two, USER);
            return queries() == before;
        });
        storedSecret = "secret-two";
        await().until(() -> find(two, USER).equals("secret-two"));
        assertThat(find(one, "ANOTHER")).isEqualTo("secret-two");
    }

    @Test
    void lookUpsAreCountedByResult() throws Exception {
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        one.bindTo(meters);
        for (String result : List.of("miss", "hit", "unavailable")) {
            if (result.equals("unavailable")) {
                linkOfOne.close();
            }
            await().until(() -> {
                find(one, USER);
                return meters.get("anvil.cache.lookups")
                                .tags("cache", "shared", "result", result)
                                .functionCounter()
                                .count()
                        > 0;
            });
        }
    }

    @Test
    void entriesExpire() throws Exception {
        for (int round = 0; round < 5; round++) {
            find(one, USER);

            storedSecret = "secret-" + round;
            // Redis rounds to milliseconds. A slower machine can only make the entry older.
            sleep(FRESH.plusMillis(10));
            assertThat(find(two, USER)).isEqualTo(storedSecret);
        }
    }

    @Test
    void changedEntriesAreSkipped() {
        for (int round = 0; round < 20; round++) {
            find(one, USER);
            storedSecret = "secret-after-" + round;
            two.credentialChanged(USER);
            assertThat(find(two, USER)).isEqualTo(storedSecret);
        }
        find(one, "ANOTHER");
        storedSecret = "everything";
        two.everythingChanged();
        assertThat(find(two, "ANOTHER")).isEqualTo(storedSecret);
    }

    @Test
    void credentialsOfAChangedTenantMayBeOutdatedUntilTheyExpire() throws Exception {
        TenantId tenant = TenantId.create();
        AtomicLong nanos = new AtomicLong();
        RedisCache cache = new RedisCache(linkOfOne, new SharedCacheCipher(KEY), FRESH, nanos::get);
        cache.identitiesChanged(tenant);
        nanos.addAndGet(FRESH.toNanos() - 1);
        assertThat(cache.mayBeOutdated(tenant)).isTrue();
        assertThat(cache.mayBeOutdated(TenantId.create())).isFalse();
        nanos.addAndGet(FRESH.toNanos());
        assertThat(cache.mayBeOutdated(tenant)).isFalse();
    }

    /** The catalogue was queried before a change, and its answer arrives after it. */
    @Test
    void lateEntriesAreDiscarded() throws Exception {
        assertThat(new String(
                        one.find(Kind.CREDENTIAL, "SLOW", () -> {
                            sleep(FRESH.plusMillis(200));
                            return "old".getBytes(StandardCharsets.UTF_8);
                        }),
                        StandardCharsets.UTF_8))
                .isEqualTo("old");
        // Uses the same connection, so it is executed afterwards.
        find(one, USER);
        assertThat(find(two, "SLOW")).isEqualTo(storedSecret);
    }

    @Test
    void failuresAreNotCached() {
        assertThatThrownBy(() -> one.find(Kind.BUCKET, "none", () -> {
                    throw new IllegalArgumentException("no such bucket");
                }))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(new String(two.find(Kind.BUCKET, "none", this::ask), StandardCharsets.UTF_8))
                .isEqualTo(storedSecret);
    }

    @Test
    void entriesAreEncrypted() throws Exception {
        RedisCache lasting =
                new RedisCache(linkOfOne, new SharedCacheCipher(KEY), Duration.ofHours(1), Ticker.systemTicker());
        try (RedisClient client = RedisClient.create(redis.url());
                StatefulRedisConnection<byte[], byte[]> spy = client.connect(ByteArrayCodec.INSTANCE)) {
            await().until(() -> {
                find(lasting, USER);
                return !spy.sync().keys("*").isEmpty();
            });
            List<byte[]> names = spy.sync().keys("*");
            for (byte[] name : names) {
                byte[] value = spy.sync().get(name);
                assertThat(new String(name, StandardCharsets.ISO_8859_1)).doesNotContain(USER);
                if (value != null) {
                    assertThat(new String(value, StandardCharsets.ISO_8859_1)).doesNotContain("secret");
                    // Simulates a value that was not written by a gateway.
                    value[value.length - 1] ^= 1;
                    spy.sync().psetex(name, 60_000, value);
                }
            }
            int before = queries();
            assertThat(find(two, USER)).isEqualTo(storedSecret);
            assertThat(queries()).isEqualTo(before + 1);
        }
    }

    @Test
    void worksWithoutRedis() throws Exception {
        redis.kill();
        assertLookUpsAreFastWithoutRedis();
        redis.startAgain();
        awaitSharedEntries();

        redis.freeze();
        assertLookUpsAreFastWithoutRedis();
        redis.thaw();
        awaitSharedEntries();
    }

    private void assertLookUpsAreFastWithoutRedis() {
        long began = System.nanoTime();
        for (int i = 0; i < 200; i++) {
            int before = queries();
            assertThat(find(one, USER)).isEqualTo(storedSecret);
            assertThat(queries()).isEqualTo(before + 1);
        }
        // It would take twice as long if each look-up waited for Redis.
        assertThat(Duration.ofNanos(System.nanoTime() - began))
                .isLessThan(RedisCacheConnection.COMMAND_TIMEOUT.multipliedBy(100));
    }

    private void awaitSharedEntries() {
        await().until(() -> {
            find(one, USER);
            int before = queries();
            find(two, USER);
            return queries() == before;
        });
    }

    private String find(RedisCache gateway, String user) {
        return new String(gateway.find(Kind.CREDENTIAL, user, this::ask), StandardCharsets.UTF_8);
    }

    private byte[] ask() {
        queries.incrementAndGet();
        return storedSecret.getBytes(StandardCharsets.UTF_8);
    }

    private int queries() {
        return queries.get();
    }

    private static void sleep(Duration length) {
        try {
            TimeUnit.MILLISECONDS.sleep(length.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
