package dev.anvil.client;

import dev.anvil.model.Quota;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** A bucket with the details for administrators. In lists, its settings are empty. */
public record BucketDetail(
        String name,
        String tenant,
        String region,
        Instant created,
        Quota quota,
        Quota tenantQuota,
        Map<String, String> settings) {
    static BucketDetail of(dev.anvil.admin.v1.Bucket bucket) {
        return new BucketDetail(
                bucket.getName(),
                bucket.getTenantName(),
                bucket.getRegion(),
                Instant.ofEpochMilli(bucket.getCreatedMillis()),
                TenantInfo.quota(bucket.getQuota()),
                TenantInfo.quota(bucket.getTenantQuota()),
                new TreeMap<>(bucket.getSettingsMap()));
    }
}
