package dev.anvil.client;

import dev.anvil.model.Quota;
import dev.anvil.model.RetentionLimits;
import java.time.Instant;

/** A tenant. */
public record TenantInfo(
        String name,
        String tenantId,
        String displayName,
        String email,
        String canonicalId,
        String accountId,
        Instant created,
        Quota quota,
        RetentionLimits retentionLimits) {
    static TenantInfo of(dev.anvil.admin.v1.Tenant tenant) {
        dev.anvil.admin.v1.RetentionLimits limits = tenant.getRetentionLimits();
        return new TenantInfo(
                tenant.getName(),
                tenant.getTenantId(),
                tenant.getDisplayName(),
                tenant.getEmail(),
                tenant.getCanonicalId(),
                tenant.getAccountId(),
                Instant.ofEpochMilli(tenant.getCreatedMillis()),
                quota(tenant.getQuota()),
                RetentionLimits.ofSeconds(
                        limits.hasHistorySeconds() ? limits.getHistorySeconds() : null,
                        limits.hasLockSeconds() ? limits.getLockSeconds() : null));
    }

    static Quota quota(dev.anvil.admin.v1.Quota quota) {
        return new Quota(quota.hasBytes() ? quota.getBytes() : null, quota.hasObjects() ? quota.getObjects() : null);
    }
}
