package dev.anvil.gateway.security.admission;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.admin.v1.Usage;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.model.BucketName;
import dev.anvil.model.Quota;
import dev.anvil.model.TenantId;
import dev.anvil.model.io.BulkFilterInputStream;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.status.QuotaProtoConverter;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/**
 * Refuses uploads that would exceed a quota: by their declared length before the body is read, and by their real length
 * before the commit. The usage is queried only if a quota is set, at most once a second, and estimated in between, so
 * that uploads do not contend for a common row. It also slows down clients that replace content faster than its space
 * becomes free ({@link Turnover}).
 */
@Component
public final class QuotaGuard {
    private static final Duration MAX_AGE = Duration.ofSeconds(1);
    private static final int MAX_ENTRIES = 5_000;

    private final UsageReader source;
    private final Cache<BucketName, EstimatedUsage> buckets;
    private final Cache<TenantId, EstimatedUsage> tenants;

    /** By the id of the bucket or the tenant. */
    private final LoadingCache<Object, Turnover> turnovers;

    public QuotaGuard(UsageReader source, Ticker ticker) {
        this.source = source;
        this.buckets = newCache(ticker);
        this.tenants = newCache(ticker);
        this.turnovers = Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumSize(MAX_ENTRIES)
                .build(_ -> new Turnover(ticker));
    }

    private static <K> Cache<K, EstimatedUsage> newCache(Ticker ticker) {
        return Caffeine.newBuilder()
                .executor(Runnable::run)
                .maximumSize(MAX_ENTRIES)
                .expireAfterWrite(MAX_AGE)
                .ticker(ticker)
                .build();
    }

    /** Throws if an upload would exceed a quota of the bucket or its tenant. Its bytes count once they are written. */
    public void admit(Bucket bucket, long objects, long bytes) {
        check(bucket, (usage, quota) -> usage.admit(quota, objects, bytes));
    }

    /** Returns a stream that counts for the turnover until it is closed, which does not close the content. */
    public InputStream meter(Bucket bucket, long declaredBytes, InputStream content) {
        MeteredContent metered = new MeteredContent(content, declaredBytes);
        metered.countFor(bucket.id(), bucket.quotas().own());
        metered.countFor(bucket.tenant(), bucket.quotas().ofTenant());
        return metered;
    }

    /** Throws if written content does not fit: its length was not declared, or other uploads have ended meanwhile. */
    public void confirm(Bucket bucket, long bytes) {
        check(bucket, (usage, quota) -> usage.confirm(quota, bytes));
    }

    /** Adds an upload to the usage, or returns a description of the quota that it would exceed. */
    private interface Addition {
        Optional<String> addTo(EstimatedUsage usage, Quota quota);
    }

    private void check(Bucket bucket, Addition addition) {
        if (bucket.quotas().equals(Bucket.Quotas.NONE)) {
            return;
        }
        check(
                "bucket '" + bucket.name() + "'",
                bucket.quotas().own(),
                () -> buckets.get(bucket.name(), name -> new EstimatedUsage(source.ofBucket(name))),
                addition);
        check(
                "the tenant of the bucket",
                bucket.quotas().ofTenant(),
                () -> tenants.get(bucket.tenant(), tenant -> new EstimatedUsage(source.ofTenant(tenant))),
                addition);
    }

    private static void check(String owner, Quota quota, Supplier<EstimatedUsage> usageSource, Addition addition) {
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
        addition.addTo(usage, quota).ifPresent(reason -> {
            throw RefusalReason.QUOTA_EXCEEDED.failure(owner + " would exceed its quota of " + reason
                    + ": delete objects, snapshots or branches, or ask an administrator for a larger quota");
        });
    }

    /**
     * Reserves the declared length during the first quarter of the content. Uploads thus do not make each other fail
     * late, and a client cannot block the others with content that it never sends.
     */
    private final class MeteredContent extends BulkFilterInputStream {
        /** As much as an object counts towards the quota without any content. */
        private static final int MIN_BYTES = 1_024;

        private static final int RESERVED_PER_BYTE = 4;

        private static final class Reservation {
            private final Turnover turnover;
            private final long quota;
            private long bytes;

            Reservation(Turnover turnover, long quota) {
                this.turnover = turnover;
                this.quota = quota;
            }
        }

        private final List<Reservation> reservations = new ArrayList<>();
        private final long declaredBytes;
        private long readBytes;

        MeteredContent(InputStream content, long declaredBytes) {
            super(content);
            this.declaredBytes = declaredBytes;
        }

        void countFor(Object owner, Quota quota) {
            if (quota.bytes() != null) {
                reservations.add(new Reservation(turnovers.get(owner), quota.bytes()));
            }
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            reserve(Math.min(declaredBytes, 1));
            int count = in.read(bytes, offset, length);
            if (count > 0) {
                long received = readBytes + count;
                reserve(Math.clamp(declaredBytes, received, RESERVED_PER_BYTE * received));
                readBytes = received;
            }
            return count;
        }

        private void reserve(long total) {
            long needed = Math.max(total, declaredBytes);
            for (Reservation held : reservations) {
                if (total > held.bytes
                        && !held.turnover.tryReserve(held.quota, total - held.bytes, needed - held.bytes)) {
                    throw needed > held.quota ? RefusalReason.QUOTA_EXCEEDED.failure() : Turnover.exceeded();
                }
                held.bytes = Math.max(held.bytes, total);
            }
        }

        @Override
        public void close() {
            long written = readBytes == 0 ? 0 : Math.max(readBytes, MIN_BYTES);
            reservations.forEach(held -> held.turnover.finish(held.quota, held.bytes, written));
            reservations.clear();
        }
    }

    /** The usage at the last query, plus the objects that were admitted and the bytes that were written since. */
    private static final class EstimatedUsage {
        private final Usage queried;
        private long objects;
        private long bytes;

        EstimatedUsage(Usage usage) {
            this.queried = usage;
            this.objects = usage.getObjects();
            this.bytes = QuotaProtoConverter.usedBytes(usage);
        }

        synchronized Optional<String> admit(Quota quota, long moreObjects, long moreBytes) {
            Long maxBytes = quota.bytes();
            if (maxBytes != null && moreBytes > maxBytes - bytes) {
                return Optional.of(describe(maxBytes, bytes, moreBytes));
            }
            Long maxObjects = quota.objects();
            if (maxObjects != null && objects + moreObjects > maxObjects) {
                return Optional.of(maxObjects + " objects (used: " + objects + ")");
            }
            // Unlike the turnover, the history includes the uploads through other gateways.
            if (maxBytes != null
                    && queried.getHistoryBytes() - queried.getSnapshotBytes() > Turnover.limitFor(maxBytes)) {
                throw Turnover.exceeded();
            }
            objects += moreObjects;
            return Optional.empty();
        }

        synchronized Optional<String> confirm(Quota quota, long moreBytes) {
            Long maxBytes = quota.bytes();
            if (maxBytes != null && moreBytes > maxBytes - bytes) {
                return Optional.of(describe(maxBytes, bytes, moreBytes));
            }
            bytes += moreBytes;
            return Optional.empty();
        }

        private String describe(long maxBytes, long used, long requested) {
            return maxBytes + " bytes (used: " + used + ", requested: " + requested + "). Snapshots and branches use "
                    + queried.getSnapshotBytes() + " of these bytes, and metadata uses " + queried.getMetadataBytes();
        }
    }
}
