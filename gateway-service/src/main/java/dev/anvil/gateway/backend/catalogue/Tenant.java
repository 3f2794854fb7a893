package dev.anvil.gateway.backend.catalogue;

import dev.anvil.model.TenantId;
import java.util.List;
import java.util.Set;

/**
 * A tenant, the owner of buckets and users. S3 displays the canonical id and the display name as the owner.
 *
 * @param accountId the id in ARNs, 12 digits
 */
public record Tenant(TenantId id, String name, String displayName, String email, String canonicalId, String accountId) {
    /** Returns all names by which policies can refer to the account. */
    public Set<String> accountNames() {
        return Set.copyOf(List.of(accountId, id.toString(), name, canonicalId));
    }
}
