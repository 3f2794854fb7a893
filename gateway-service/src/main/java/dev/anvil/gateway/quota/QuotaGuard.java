package dev.anvil.gateway.quota;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.catalogue.Usage;
import dev.anvil.gateway.catalogue.UsageSource;
import dev.anvil.model.BucketName;
import dev.anvil.model.Quota;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/** Refuses requests that would exceed a quota. The usage is queried only if a quota is set. */
@Component
public final class QuotaGuard {
    private static final Duration MAX_AGE = Duration.ofSeconds(1);
    private static final int MAX_ENTRIES = 5_000;

    private final UsageSource source;
    private final Cache<BucketName, EstimatedUsage> buckets;
    private final Cache<TenantId, EstimatedUsage> tenants;

    public QuotaGuard(UsageSource source, Ticker ticker) {
        this.source = source;
        this.buckets = newCache(ticker);
        this.tenants = newCache(ticker);
    }

    private static <K> Cache<K, EstimatedUsage> newCache(Ticker ticker) {
        return Caffeine.newBuilder()
                .maximumSize(MAX_ENTRIES)
                .expireAfterWrite(MAX_AGE)
                .ticker(ticker)
                .build();
    }

    /** Counts an upload towards the quotas of the bucket and its tenant, or throws if it would exceed one of them. */
    public void admit(Bucket bucket, long objects, long bytes) {
        admit(
                "bucket '" + bucket.name() + "'",
                bucket.quotas().own(),
                () -> buckets.get(bucket.name(), name -> new EstimatedUsage(source.ofBucket(name))),
                objects,
                bytes);
        admit(
                "the tenant of the bucket",
                bucket.quotas().ofTenant(),
                () -> tenants.get(bucket.tenant(), tenant -> new EstimatedUsage(source.ofTenant(tenant))),
                objects,
                bytes);
    }

    private static void admit(
            String owner, Quota quota, Supplier<EstimatedUsage> usageSource, long objects, long bytes) {
        if (quota.equals(Quota.NONE)) {
            return;
        }
        EstimatedUsage usage;
        try {
            usage = usageSource.get();
        } catch (ServiceFailure e) {
            if (e.kind() != ServiceFailure.Kind.UNAVAILABLE) {
                throw e;
            }
            // The region continues to work without the global catalogue. If the regional one is not available either,
            // the commit will fail.
            return;
        }
        usage.add(quota, objects, bytes).ifPresent(reason -> {
            throw RefusalReason.QUOTA_EXCEEDED.failure(owner + " would exceed its quota of " + reason
                    + ": delete objects or snapshots, or ask an administrator for a larger quota");
        });
    }

    /** The usage at the last query, plus what was admitted since. */
    private static final class EstimatedUsage {
        private long objects;
        private long bytes;

        EstimatedUsage(Usage usage) {
            this.objects = usage.objects();
            this.bytes = usage.bytesForQuota();
        }

        /** Adds the upload to the usage, or returns a description of the quota that it would exceed. */
        synchronized Optional<String> add(Quota quota, long moreObjects, long moreBytes) {
            Long maxBytes = quota.bytes();
            if (maxBytes != null && bytes + moreBytes > maxBytes) {
                return Optional.of(maxBytes + " bytes (used: " + bytes + ", requested: " + moreBytes + ")");
            }
            Long maxObjects = quota.objects();
            if (maxObjects != null && objects + moreObjects > maxObjects) {
                return Optional.of(maxObjects + " objects (used: " + objects + ")");
            }
            objects += moreObjects;
            bytes += moreBytes;
            return Optional.empty();
        }
    }
}
