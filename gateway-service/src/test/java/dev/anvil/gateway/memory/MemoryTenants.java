package dev.anvil.gateway.memory;

import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.backend.catalogue.TenantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Tenants in memory by name. */
public final class MemoryTenants implements TenantSource {
    private final List<Tenant> tenants;

    public MemoryTenants(String... names) {
        tenants = Arrays.stream(names)
                .map(name -> MemoryGateway.user(name).tenant())
                .toList();
    }

    @Override
    public Optional<Tenant> findByCanonicalId(String canonicalId) {
        return tenants.stream()
                .filter(tenant -> tenant.canonicalId().equals(canonicalId))
                .findFirst();
    }

    @Override
    public Optional<Tenant> findByAccountId(String accountId) {
        return tenants.stream()
                .filter(tenant -> tenant.accountId().equals(accountId))
                .findFirst();
    }

    @Override
    public List<Tenant> findByEmail(String email) {
        return tenants.stream()
                .filter(tenant -> tenant.email().equalsIgnoreCase(email))
                .toList();
    }
}
