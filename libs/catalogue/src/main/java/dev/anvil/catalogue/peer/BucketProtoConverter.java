package dev.anvil.catalogue.peer;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.model.TenantId;
import dev.anvil.status.QuotaProtoConverter;
import java.time.Instant;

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
                        QuotaProtoConverter.quota(message.getQuota()),
                        QuotaProtoConverter.quota(message.getTenantQuota()),
                        QuotaProtoConverter.limits(message.getTenantRetentionLimits())));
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
                .setQuota(QuotaProtoConverter.message(bucket.quotas().own()))
                .setTenantQuota(QuotaProtoConverter.message(bucket.quotas().ofTenant()))
                .setTenantRetentionLimits(
                        QuotaProtoConverter.message(bucket.quotas().retention()))
                .putAllSettings(bucket.settings())
                .build();
    }
}
