package dev.anvil.metadata.tenant;

import org.jspecify.annotations.Nullable;

/** A change of a tenant. Null leaves a property unchanged. */
public record TenantChange(
        @Nullable String displayName, @Nullable String email, QuotaChange quota) {
    TenantDetails applyTo(TenantDetails tenant) {
        return new TenantDetails(
                tenant.id(),
                tenant.name(),
                displayName == null ? tenant.displayName() : displayName,
                email == null ? tenant.email() : email,
                tenant.canonicalId(),
                tenant.accountId(),
                tenant.created(),
                quota.applyTo(tenant.quota()));
    }
}
