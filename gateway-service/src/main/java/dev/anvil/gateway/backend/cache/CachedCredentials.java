package dev.anvil.gateway.backend.cache;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.CredentialSource;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.InstantSource;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** A cache of credentials by access key id. */
@Component
final class CachedCredentials implements CredentialLookup, InvalidationListener, MeterBinder {
    private final RefreshingCache<String, Credential> cache;
    private final InstantSource clock;

    CachedCredentials(
            CacheSettings settings, MemoryBudget memory, Ticker ticker, CredentialSource source, InstantSource clock) {
        this.clock = clock;
        this.cache = new RefreshingCache<>(
                settings, memory.openShare("credentials", MemoryArea.HEAP, 2), CacheWeights::of, ticker, source::find);
    }

    @Override
    public Optional<Credential> find(String accessKeyId) {
        // Applies expiry times, because the catalogue does not announce them.
        return cache.find(accessKeyId).flatMap(credential -> credential.asOf(clock.instant()));
    }

    @Override
    public void credentialChanged(String clientId) {
        cache.invalidate(clientId);
    }

    @Override
    public void identitiesChanged(TenantId tenant) {
        cache.invalidateIf(credential -> credential.tenant().id().equals(tenant));
    }

    @Override
    public void everythingChanged() {
        cache.markAllStale();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        cache.statistics().bindTo(registry, "credentials");
    }
}
