package dev.anvil.metadata.history;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.metadata.bucket.BucketStore;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.usage.BucketUsage;
import dev.anvil.metadata.usage.GlobalUsageReader;
import dev.anvil.metadata.usage.RegionalUsageStore;
import dev.anvil.metadata.usage.ReportedUsageRows;
import dev.anvil.model.BucketId;
import dev.anvil.model.Quota;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.failure.RefusalReason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Applies quotas to restores, merges and locks, and shortens the history of buckets that exceed a quota with it.
 * History that can be deleted never makes a write exceed a quota.
 */
@Component
@ConditionalOnGlobalDatabase
@ConditionalOnRegionalDatabase
public final class HistoryQuotaEnforcer {
    private static final int BUCKETS_PER_ROUND = 1_000;
    private static final Duration ROUND_TIME = Duration.ofMinutes(1);

    /**
     * How far history may exceed a quota while it is being restored. If it were shortened then, an undeletion would
     * miss objects. The rows of a restore would count as held, so that it would be refused, and then they would expire.
     */
    private static final int FACTOR_DURING_RESTORE = 2;

    private final HistoryExpiry expiry;
    private final BucketStore buckets;
    private final ReportedUsageRows reported;
    private final GlobalUsageReader usage;
    private final RegionalUsageStore localUsage;
    private final RegionName region;

    /** Two threads that see the same excess would delete it twice. */
    private final Lock dropping = new ReentrantLock(true);

    HistoryQuotaEnforcer(
            HistoryExpiry expiry,
            BucketStore buckets,
            ReportedUsageRows reported,
            GlobalUsageReader usage,
            RegionalUsageStore localUsage,
            RegionName region) {
        this.expiry = expiry;
        this.buckets = buckets;
        this.reported = reported;
        this.usage = usage;
        this.localUsage = localUsage;
        this.region = region;
    }

    /** Returns the usage that the bucket may reach, by its quota and by what other buckets leave of the tenant's. */
    public Quota limitOf(Bucket bucket) {
        Quota own = bucket.quotas().own();
        Quota shared = bucket.quotas().ofTenant();
        if (shared.equals(Quota.NONE)) {
            return own;
        }
        BucketUsage others = usage.besides(bucket);
        return new Quota(
                lower(own.bytes(), shared.bytes(), others.bytesForQuota()),
                lower(own.objects(), shared.objects(), others.objects()));
    }

    Quota limitOf(BucketId bucket) {
        return buckets.find(List.of(bucket)).stream()
                .findFirst()
                .map(this::limitOf)
                .orElse(Quota.NONE);
    }

    /**
     * Refuses an action that would keep data for longer while the bucket or its tenant is beyond its quota of bytes.
     */
    public void requireWithinQuota(Bucket bucket, String action) {
        requireWithin(bucket.quotas().own(), () -> localUsage.of(List.of(bucket.id())), action, "the bucket");
        requireWithin(bucket.quotas().ofTenant(), () -> usage.of(bucket.tenant()), action, "the tenant");
    }

    private static void requireWithin(Quota quota, Supplier<BucketUsage> usage, String action, String owner) {
        Long limit = quota.bytes();
        if (limit == null) {
            return;
        }
        long used = usage.get().bytesForQuota();
        if (used > limit) {
            throw RefusalReason.QUOTA_EXCEEDED.failure(
                    action + " is not possible while " + owner + " exceeds its quota of "
                            + limit + " bytes (used: " + used + "): delete objects, snapshots or branches, or ask an"
                            + " administrator for a larger quota");
        }
    }

    private static @Nullable Long lower(@Nullable Long own, @Nullable Long shared, long usedByOthers) {
        if (shared == null) {
            return own;
        }
        return Math.clamp(shared - usedByOthers, 0L, own == null ? Long.MAX_VALUE : own);
    }

    public void enforce() {
        long _ = dropExcess(ROUND_TIME);
    }

    /** Like {@link #enforce}, but briefly and with the current usage. Returns the size of the blobs that died. */
    long enforceNow() {
        localUsage.aggregate();
        reported.report(localUsage);
        return dropExcess(HistoryExpiry.DROP_TIME);
    }

    private long dropExcess(Duration time) {
        LoopDeadline round = LoopDeadline.of(time);
        long freed = 0;
        for (ReportedUsageRows.LimitedBucket bucket : reported.withHistoryOverQuota(region, BUCKETS_PER_ROUND)) {
            dropping.lock();
            try {
                freed += expiry.dropWhile(bucket.id(), () -> hasTooMuchHistory(bucket));
            } finally {
                dropping.unlock();
            }
            if (round.isReached()) {
                break;
            }
        }
        return freed;
    }

    /** What a running change has reserved does not count, or it would displace the history that it brings back. */
    private boolean hasTooMuchHistory(ReportedUsageRows.LimitedBucket bucket) {
        int factor = expiry.isBeingRestored(bucket.id()) ? FACTOR_DURING_RESTORE : 1;
        return exceeds(bucket.quota(), factor, () -> localUsage.withoutChanges(List.of(bucket.id())))
                || exceeds(bucket.tenantQuota(), factor, () -> usage.withoutChanges(bucket.tenant()));
    }

    private static boolean exceeds(@Nullable Long limit, int factor, Supplier<BucketUsage> usage) {
        return limit != null && usage.get().totalBytes() / factor > limit;
    }
}
