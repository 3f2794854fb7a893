package dev.anvil.metadata.tenant;

import dev.anvil.admin.v1.Tenant;
import dev.anvil.model.Quota;
import dev.anvil.model.RetentionLimits;
import dev.anvil.model.TenantId;
import dev.anvil.status.QuotaProtoConverter;
import java.time.Instant;

/** A tenant, the owner of buckets and users. In IAM it is an account. */
public record TenantDetails(
        TenantId id,
        TenantName name,
        String displayName,
        String email,
        CanonicalId canonicalId,
        AccountId accountId,
        Instant created,
        Quota quota,
        RetentionLimits retentionLimits) {
    private static final int MAX_DISPLAY_NAME_CHARACTERS = 256;
    private static final int MAX_EMAIL_CHARACTERS = 320;

    public TenantDetails {
        if (displayName.isBlank() || displayName.length() > MAX_DISPLAY_NAME_CHARACTERS || hasControls(displayName)) {
            throw new IllegalArgumentException("a tenant's display name has 1 to " + MAX_DISPLAY_NAME_CHARACTERS
                    + " characters without control characters");
        }
        if (email.length() > MAX_EMAIL_CHARACTERS || hasControls(email)) {
            throw new IllegalArgumentException("a tenant's email address has at most " + MAX_EMAIL_CHARACTERS
                    + " characters, without control characters");
        }
    }

    public TenantDetails withContact(String newDisplayName, String newEmail) {
        return new TenantDetails(
                id, name, newDisplayName, newEmail, canonicalId, accountId, created, quota, retentionLimits);
    }

    public TenantDetails withLimits(Quota newQuota, RetentionLimits newLimits) {
        return new TenantDetails(id, name, displayName, email, canonicalId, accountId, created, newQuota, newLimits);
    }

    public Tenant message() {
        return Tenant.newBuilder()
                .setTenantId(id.toString())
                .setName(name.value())
                .setDisplayName(displayName)
                .setEmail(email)
                .setCanonicalId(canonicalId.value())
                .setAccountId(accountId.value())
                .setCreatedMillis(created.toEpochMilli())
                .setRetentionLimits(QuotaProtoConverter.message(retentionLimits))
                .setQuota(QuotaProtoConverter.message(quota))
                .build();
    }

    private static boolean hasControls(String text) {
        return text.chars().anyMatch(Character::isISOControl);
    }
}
