package dev.anvil.catalogue.bucket;

import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.Quota;
import dev.anvil.model.RegionName;
import dev.anvil.model.RetentionLimits;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * A bucket with its settings, which are documents by name.
 *
 * @param tenantName the name by which operators know the tenant
 * @param ownerId the canonical id of the tenant that owns the bucket
 * @param ownerName the display name of the tenant
 */
public record Bucket(
        BucketId id,
        BucketName name,
        TenantId tenant,
        String tenantName,
        String ownerId,
        String ownerName,
        RegionName region,
        Instant created,
        Map<String, String> settings,
        Quotas quotas) {
    /** The quota of the bucket, that of its tenant for all buckets together, and the other limits of the tenant. */
    public record Quotas(Quota own, Quota ofTenant, RetentionLimits retention) {
        public static final Quotas NONE = new Quotas(Quota.NONE, Quota.NONE);

        public Quotas(Quota own, Quota ofTenant) {
            this(own, ofTenant, RetentionLimits.NONE);
        }

        /** Refuses a lock of a snapshot or a version that is longer than the tenant may set. */
        public void requireLockAllowed(Instant until, Instant now) {
            if (!retention.allowsLock(until, now)) {
                throw ServiceFailure.invalid("a lock until " + until + " exceeds the limits of the tenant (" + retention
                        + "): choose a shorter lock or default retention, or ask an administrator");
            }
        }
    }

    public Bucket {
        settings = Map.copyOf(settings);
    }

    public Bucket(
            BucketId id,
            BucketName name,
            TenantId tenant,
            String ownerId,
            String ownerName,
            RegionName region,
            Instant created,
            Map<String, String> settings) {
        this(id, name, tenant, "", ownerId, ownerName, region, created, settings, Quotas.NONE);
    }

    public Optional<String> setting(BucketSetting setting) {
        return Optional.ofNullable(settings.get(setting.documentName()));
    }

    public boolean isOwnedBy(TenantId candidate) {
        return tenant.equals(candidate);
    }

    public Versioning versioning() {
        return setting(BucketSetting.VERSIONING).map(Versioning::ofDocument).orElse(Versioning.OFF);
    }
}
