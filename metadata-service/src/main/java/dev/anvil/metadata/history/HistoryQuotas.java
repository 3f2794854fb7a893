package dev.anvil.metadata.history;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.metadata.bucket.Buckets;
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
import org.springframework.stereotype.Component;

/**
 * Shortens the history of buckets that exceed a quota with it. Gateways do not count history that can be deleted, so it
 * is never the reason for which a write is refused.
 */
@Component
@ConditionalOnGlobalDatabase
@ConditionalOnRegionalDatabase
public final class HistoryQuotas {
    private static final int BUCKETS_PER_ROUND = 20;

    private final HistoryExpiry expiry;
    private final Buckets buckets;
    private final ReportedUsageRows reported;
    private final GlobalUsageReader usage;
    private final RegionName region;

    HistoryQuotas(
            HistoryExpiry expiry,
            Buckets buckets,
            ReportedUsageRows reported,
            GlobalUsageReader usage,
            RegionName region) {
        this.expiry = expiry;
        this.buckets = buckets;
        this.reported = reported;
        this.usage = usage;
        this.region = region;
    }

    public void enforce() {
        List<BucketId> order = reported.withHistoryOverQuota(region, BUCKETS_PER_ROUND);
        List<Bucket> exceeding = new ArrayList<>(buckets.find(order));
        exceeding.sort(Comparator.comparing(bucket -> order.indexOf(bucket.id())));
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
