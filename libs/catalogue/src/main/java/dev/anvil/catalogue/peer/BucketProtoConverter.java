package dev.anvil.catalogue.peer;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.model.BucketName;
import dev.anvil.model.Quota;
import dev.anvil.model.RegionName;
import dev.anvil.model.RetentionLimits;
import dev.anvil.model.TenantId;
import java.time.Instant;
import java.util.Optional;

/** Converts buckets and their quotas to and from protobuf messages. */
public final class BucketProtoConverter {
    private BucketProtoConverter() {}

    public static Bucket bucket(dev.anvil.admin.v1.Bucket message) {
        return new Bucket(
                IdBytesConverter.bucket(message.getBucketId()),
                new BucketName(message.getName()),
                TenantId.parse(message.getTenantId()),
                message.getTenantName(),
                message.getOwnerCanonicalId(),
                message.getOwnerName(),
                new RegionName(message.getRegion()),
                Instant.ofEpochMilli(message.getCreatedMillis()),
                message.getSettingsMap(),
                new Bucket.Quotas(
                        quota(message.getQuota()),
                        quota(message.getTenantQuota()),
                        limits(message.getTenantRetentionLimits())));
    }

    public static dev.anvil.admin.v1.Bucket message(Bucket bucket) {
        return dev.anvil.admin.v1.Bucket.newBuilder()
                .setBucketId(IdBytesConverter.of(bucket.id()))
                .setName(bucket.name().value())
                .setTenantId(bucket.tenant().toString())
                .setTenantName(bucket.tenantName())
                .setRegion(bucket.region().value())
                .setCreatedMillis(bucket.created().toEpochMilli())
                .setOwnerCanonicalId(bucket.ownerId())
                .setOwnerName(bucket.ownerName())
                .setQuota(message(bucket.quotas().own()))
                .setTenantQuota(message(bucket.quotas().ofTenant()))
                .setTenantRetentionLimits(message(bucket.quotas().retention()))
                .putAllSettings(bucket.settings())
                .build();
    }

    public static dev.anvil.admin.v1.Quota message(Quota quota) {
        dev.anvil.admin.v1.Quota.Builder message = dev.anvil.admin.v1.Quota.newBuilder();
        if (quota.bytes() != null) {
            message.setBytes(quota.bytes());
        }
        if (quota.objects() != null) {
            message.setObjects(quota.objects());
        }
        return message.build();
    }

    public static dev.anvil.admin.v1.RetentionLimits message(RetentionLimits limits) {
        dev.anvil.admin.v1.RetentionLimits.Builder message = dev.anvil.admin.v1.RetentionLimits.newBuilder();
        Optional.ofNullable(limits.historySeconds()).ifPresent(message::setHistorySeconds);
        Optional.ofNullable(limits.lockSeconds()).ifPresent(message::setLockSeconds);
        return message.build();
    }

    private static RetentionLimits limits(dev.anvil.admin.v1.RetentionLimits message) {
        return RetentionLimits.ofSeconds(
                message.hasHistorySeconds() ? message.getHistorySeconds() : null,
                message.hasLockSeconds() ? message.getLockSeconds() : null);
    }

    private static Quota quota(dev.anvil.admin.v1.Quota message) {
        return new Quota(
                message.hasBytes() ? message.getBytes() : null, message.hasObjects() ? message.getObjects() : null);
    }
}
