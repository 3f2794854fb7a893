package dev.anvil.gateway.backend.cache;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.gateway.backend.catalogue.Role;
import dev.anvil.gateway.backend.catalogue.RoleSource;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** A cache of roles by id. */
@Component
final class CachedRoles implements RoleLookup, InvalidationListener, MeterBinder {
    private final RefreshingCache<String, Role> cache;

    CachedRoles(CacheSettings settings, MemoryBudget memory, Ticker ticker, RoleSource source) {
        this.cache = new RefreshingCache<>(
                settings, memory.openShare("roles", MemoryArea.HEAP, 1), CacheWeights::of, ticker, source::find);
    }

    @Override
    public Optional<Role> find(String roleId) {
        return cache.find(roleId);
    }

    @Override
    public void roleChanged(String roleId) {
        cache.invalidate(roleId);
    }

    @Override
    public void identitiesChanged(TenantId tenant) {
        cache.invalidateIf(role -> role.tenant().id().equals(tenant));
    }

    @Override
    public void everythingChanged() {
        cache.markAllStale();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        cache.statistics().bindTo(registry, "roles");
    }
}
