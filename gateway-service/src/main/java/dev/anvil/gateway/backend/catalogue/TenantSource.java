package dev.anvil.gateway.backend.catalogue;

import java.util.List;
import java.util.Optional;

/** Looks up tenants by canonical id, account id or email address. */
public interface TenantSource {
    Optional<Tenant> findByCanonicalId(String canonicalId);

    Optional<Tenant> findByAccountId(String accountId);

    /** Returns at most two tenants, which is enough to detect an ambiguous address. */
    List<Tenant> findByEmail(String email);
}
