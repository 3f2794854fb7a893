package dev.anvil.client;

import dev.anvil.model.Quota;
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
        Quota quota) {
    static TenantInfo of(dev.anvil.metadata.v1.Tenant tenant) {
        return new TenantInfo(
                tenant.getName(),
                tenant.getTenantId(),
                tenant.getDisplayName(),
                tenant.getEmail(),
                tenant.getCanonicalId(),
                tenant.getAccountId(),
                Instant.ofEpochMilli(tenant.getCreatedMillis()),
                quota(tenant.getQuota()));
    }

    static Quota quota(dev.anvil.metadata.v1.Quota quota) {
        return new Quota(quota.hasBytes() ? quota.getBytes() : null, quota.hasObjects() ? quota.getObjects() : null);
    }
}
