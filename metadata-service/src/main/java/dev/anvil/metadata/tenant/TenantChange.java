package dev.anvil.metadata.tenant;

import dev.anvil.model.RetentionLimits;
import org.jspecify.annotations.Nullable;

/** A change of a tenant. Null leaves a property unchanged, and a negative number removes a limit. */
public record TenantChange(
        @Nullable String displayName,
        @Nullable String email,
        QuotaChange quota,
        @Nullable Long maxHistorySeconds,
        @Nullable Long maxLockSeconds) {
    TenantDetails applyTo(TenantDetails tenant) {
        return new TenantDetails(
                tenant.id(),
                tenant.name(),
                displayName == null ? tenant.displayName() : displayName,
                email == null ? tenant.email() : email,
                tenant.canonicalId(),
                tenant.accountId(),
                tenant.created(),
                quota.applyTo(tenant.quota()),
                RetentionLimits.ofSeconds(
                        QuotaChange.changed(tenant.retentionLimits().historySeconds(), maxHistorySeconds),
                        QuotaChange.changed(tenant.retentionLimits().lockSeconds(), maxLockSeconds)));
    }
}
