package dev.anvil.gateway.backend.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CacheWeightsTest {
    private static final String LARGE_DOCUMENT = "x".repeat(500_000);
    private static final int BUCKETS = 100;

    private int queries;

    @Test
    void largeSettingsOfManyBucketsDoNotExceedTheMemory() {
        MemoryAccount memory = new MemoryBudget(1 << 30, 1 << 30).open("buckets", MemoryArea.HEAP, 10 << 20);
        RefreshingCache<BucketName, Bucket> buckets = new RefreshingCache<>(
                new CacheSettings(Duration.ofMinutes(1), Duration.ofMinutes(15)),
                memory,
                CacheWeights::of,
                () -> 0,
                this::load);
        findAll(buckets);
        queries = 0;
        findAll(buckets);
        long cachedCharacters = (long) (BUCKETS - queries) * LARGE_DOCUMENT.length();
        assertThat(cachedCharacters).isLessThan(memory.maxBytes());
        assertThat(memory.usedBytes()).isPositive().isLessThanOrEqualTo(memory.maxBytes());
    }

    private static void findAll(RefreshingCache<BucketName, Bucket> buckets) {
        for (int i = 0; i < BUCKETS; i++) {
            assertThat(buckets.find(new BucketName("bucket-" + i))).isPresent();
        }
    }

    private Optional<Bucket> load(BucketName name) {
        queries++;
        return Optional.of(new Bucket(
                new BucketId(new UUID(1, 1)),
                name,
                new TenantId(new UUID(1, 2)),
                "owner",
                "owner",
                new RegionName("eu-west-1"),
                Instant.EPOCH,
                Map.of(BucketSetting.LIFECYCLE.documentName(), LARGE_DOCUMENT)));
    }
}
