package dev.anvil.metadata.tenant;

import dev.anvil.model.Quota;
import dev.anvil.model.RetentionLimits;
import dev.anvil.model.TenantId;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Table;

@Table("tenant")
record TenantRow(
        @Id UUID tenantId,
        String name,
        String displayName,
        String email,
        String canonicalId,
        String accountId,
        Instant created,
        @Nullable Long quotaBytes,
        @Nullable Long quotaObjects,
        @Nullable Long maxHistorySeconds,
        @Nullable Long maxLockSeconds) {
    static TenantRow of(TenantDetails tenant) {
        return new TenantRow(
                tenant.id().value(),
                tenant.name().value(),
                tenant.displayName(),
                tenant.email(),
                tenant.canonicalId().value(),
                tenant.accountId().value(),
                tenant.created(),
                tenant.quota().bytes(),
                tenant.quota().objects(),
                tenant.retentionLimits().historySeconds(),
                tenant.retentionLimits().lockSeconds());
    }

    TenantDetails toTenant() {
        return new TenantDetails(
                new TenantId(tenantId),
                new TenantName(name),
                displayName,
                email,
                new CanonicalId(canonicalId),
                new AccountId(accountId),
                created,
                new Quota(quotaBytes, quotaObjects),
                RetentionLimits.ofSeconds(maxHistorySeconds, maxLockSeconds));
    }
}
