package dev.anvil.gateway.admission;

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

/**
 * Refuses requests that would exceed a quota, before their body is read. The usage is queried only if a quota is set,
 * at most once a second, and estimated in between, so that uploads do not contend for a common row. A quota can be
 * exceeded by the uploads that are running at that moment, but not by more.
 */
@Component
public final class QuotaGuard {
    private static final Duration MAX_AGE = Duration.ofSeconds(1);
    private static final int MAX_ENTRIES = 5_000;
    private static final Usage NOTHING = new Usage(0, 0);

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
                .executor(Runnable::run)
                .maximumSize(MAX_ENTRIES)
                .expireAfterWrite(MAX_AGE)
                .ticker(ticker)
                .build();
    }

    /** Counts an upload towards the quotas of the bucket and its tenant, or throws if it would exceed one of them. */
    public void admit(Bucket bucket, long objects, long bytes) {
        admit(bucket, objects, bytes, NOTHING);
    }

    public Batch startBatch(Bucket bucket) {
        return new Batch(bucket);
    }

    /** Objects that become visible together. The catalogue does not count them until then. Not thread-safe. */
    public final class Batch {
        private final Bucket bucket;
        private Usage staged = NOTHING;

        private Batch(Bucket bucket) {
            this.bucket = bucket;
        }

        /** Admits one more object. */
        public void admit(long bytes) {
            QuotaGuard.this.admit(bucket, 1, bytes, staged);
            staged = new Usage(staged.objects() + 1, staged.bytes() + bytes);
        }
    }

    private void admit(Bucket bucket, long objects, long bytes, Usage staged) {
        admit(
                "bucket '" + bucket.name() + "'",
                bucket.quotas().own(),
                () -> buckets.get(bucket.name(), name -> new EstimatedUsage(source.ofBucket(name))),
                objects,
                bytes,
                staged);
        admit(
                "the tenant of the bucket",
                bucket.quotas().ofTenant(),
                () -> tenants.get(bucket.tenant(), tenant -> new EstimatedUsage(source.ofTenant(tenant))),
                objects,
                bytes,
                staged);
    }

    private static void admit(
            String owner, Quota quota, Supplier<EstimatedUsage> usageSource, long objects, long bytes, Usage staged) {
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
        usage.add(quota, objects, bytes, staged).ifPresent(reason -> {
            throw RefusalReason.QUOTA_EXCEEDED.failure(owner + " would exceed its quota of " + reason
                    + ": delete objects or snapshots, or ask an administrator for a larger quota");
        });
    }

    /** The usage at the last query, plus what was admitted since. */
    private static final class EstimatedUsage {
        private final Usage queried;
        private long objects;
        private long bytes;

        EstimatedUsage(Usage usage) {
            this.queried = usage;
            this.objects = usage.objects();
            this.bytes = usage.bytesForQuota();
        }

        /**
         * Adds the upload to the usage, or returns a description of the quota that it would exceed.
         *
         * @param staged what the same request has stored so far, partly before the last query
         */
        synchronized Optional<String> add(Quota quota, long moreObjects, long moreBytes, Usage staged) {
            objects = Math.max(objects, queried.objects() + staged.objects());
            bytes = Math.max(bytes, queried.bytesForQuota() + staged.bytes());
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
