package dev.anvil.cli.admin;

import dev.anvil.admin.v1.GetBucketUsageRequest;
import dev.anvil.admin.v1.GetTenantUsageRequest;
import dev.anvil.admin.v1.QuotaChange;
import dev.anvil.admin.v1.Usage;
import dev.anvil.client.AdminClient;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.status.QuotaProtoConverter;

/** Describes the history that new limits would delete. The text is empty if there is none. */
public final class HistoryLoss {
    private HistoryLoss() {}

    public static String ofBucket(AdminClient server, String bucket, QuotaChange quota) {
        var request = GetBucketUsageRequest.newBuilder().setBucket(bucket).build();
        return byQuota(server.buckets().getBucketUsage(request), quota);
    }

    public static String ofTenant(AdminClient server, String tenant, QuotaChange quota, boolean shortensRetention) {
        var request = GetTenantUsageRequest.newBuilder().setName(tenant).build();
        Usage usage = server.tenants().getTenantUsage(request);
        String byRetention = shortensRetention && usage.getHistoryBytes() > 0
                ? "The histories of its buckets have " + new HumanReadableBytes(usage.getHistoryBytes())
                        + ". The part that is older than the limit is deleted for good. "
                : "";
        return (byRetention + byQuota(usage, quota)).strip();
    }

    private static String byQuota(Usage usage, QuotaChange quota) {
        if (!quota.hasBytes() || quota.getBytes() == QuotaProtoConverter.NO_LIMIT) {
            return "";
        }
        long room = Math.max(0, quota.getBytes() - QuotaProtoConverter.usedBytes(usage));
        long excess = usage.getHistoryBytes() - usage.getSnapshotBytes() - room;
        return excess <= 0
                ? ""
                : "At least " + new HumanReadableBytes(excess)
                        + " of history exceed this quota, and are deleted for good.";
    }
}
