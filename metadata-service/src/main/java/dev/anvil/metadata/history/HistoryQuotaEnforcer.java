package dev.anvil.metadata.history;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.metadata.bucket.BucketStore;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.usage.BucketUsage;
import dev.anvil.metadata.usage.GlobalUsageReader;
import dev.anvil.metadata.usage.ReportedUsageRows;
import dev.anvil.model.BucketId;
import dev.anvil.model.Quota;
import dev.anvil.model.RegionName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Applies quotas to restores and merges, and shortens the history of buckets that exceed a quota with it. History that
 * can be deleted is never the reason for which a write is refused.
 */
@Component
@ConditionalOnGlobalDatabase
@ConditionalOnRegionalDatabase
public final class HistoryQuotaEnforcer {
    private static final int BUCKETS_PER_ROUND = 20;

    private final HistoryExpiry expiry;
    private final BucketStore buckets;
    private final ReportedUsageRows reported;
    private final GlobalUsageReader usage;
    private final RegionName region;

    HistoryQuotaEnforcer(
            HistoryExpiry expiry,
            BucketStore buckets,
            ReportedUsageRows reported,
            GlobalUsageReader usage,
            RegionName region) {
        this.expiry = expiry;
        this.buckets = buckets;
        this.reported = reported;
        this.usage = usage;
        this.region = region;
    }

    /** Returns the usage that the bucket may reach, by its quota and by what other buckets leave of the tenant's. */
    public Quota limitOf(Bucket bucket) {
        Quota own = bucket.quotas().own();
        Quota shared = bucket.quotas().ofTenant();
        if (shared.equals(Quota.NONE)) {
            return own;
        }
        BucketUsage others = usage.of(buckets.ofTenant(bucket.tenant()).stream()
                .filter(other -> !other.id().equals(bucket.id()))
                .toList());
        return new Quota(
                lower(own.bytes(), shared.bytes(), others.bytes() + others.pendingBytes() + others.snapshotBytes()),
                lower(own.objects(), shared.objects(), others.objects()));
    }

    private static @Nullable Long lower(@Nullable Long own, @Nullable Long shared, long usedByOthers) {
        if (shared == null) {
            return own;
        }
        return Math.clamp(shared - usedByOthers, 0L, own == null ? Long.MAX_VALUE : own);
    }

    public void enforce() {
        List<BucketId> order = reported.withHistoryOverQuota(region, BUCKETS_PER_ROUND);
        List<Bucket> exceeding = new ArrayList<>(buckets.find(order));
        exceeding.sort(Comparator.comparingInt(bucket -> order.indexOf(bucket.id())));
        for (Bucket bucket : exceeding) {
            expiry.dropWhile(
                    bucket.id(),
                    () -> exceeds(bucket.quotas().own(), () -> usage.of(List.of(bucket)))
                            || exceeds(bucket.quotas().ofTenant(), () -> usage.of(bucket.tenant())));
        }
    }

    private static boolean exceeds(Quota quota, Supplier<BucketUsage> usage) {
        Long limit = quota.bytes();
        return limit != null && usage.get().totalBytes() > limit;
    }
}
