package dev.anvil.gateway.peer;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.admin.v1.ListRegionsRequest;
import dev.anvil.admin.v1.Region;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.gateway.backend.catalogue.RegionDirectory;
import dev.anvil.metadata.v1.RegionCatalogueGrpc;
import dev.anvil.metadata.v1.RegionCatalogueGrpc.RegionCatalogueBlockingStub;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.Channel;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Caches the endpoints of regions, which the metadata service provides. While the service is not available, the last
 * known endpoints are used, because cached buckets of other regions remain usable as well. Callers wait for a refresh
 * only if no endpoint is known.
 */
@Component
final class GrpcRegionDirectory implements RegionDirectory {
    static final Duration REFRESH_INTERVAL = Duration.ofSeconds(30);
    static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    private final RegionCatalogueBlockingStub stub;
    private final Ticker ticker;
    private final ReentrantLock refreshLock = new ReentrantLock();
    private volatile CachedEndpoints cached;

    private record CachedEndpoints(Map<String, String> endpoints, long expiresNanos) {}

    GrpcRegionDirectory(Channel channel, Ticker ticker) {
        this.stub = RegionCatalogueGrpc.newBlockingStub(channel);
        this.ticker = ticker;
        this.cached = new CachedEndpoints(Map.of(), ticker.read());
    }

    @Override
    public Optional<String> endpointOf(RegionName region) {
        return Optional.ofNullable(endpoints().get(region.value())).filter(endpoint -> !endpoint.isEmpty());
    }

    @Override
    public boolean hasSeveralRegions() {
        return endpoints().size() > 1;
    }

    private Map<String, String> endpoints() {
        if (isExpired()) {
            refresh(cached.endpoints().isEmpty());
        }
        return cached.endpoints();
    }

    private boolean isExpired() {
        return ticker.read() - cached.expiresNanos() >= 0;
    }

    /** One caller refreshes the endpoints. Others return at once unless they must wait. */
    private void refresh(boolean mustWait) {
        if (mustWait) {
            refreshLock.lock();
        } else if (!refreshLock.tryLock()) {
            return;
        }
        try {
            if (isExpired()) {
                cached = fetch();
            }
        } finally {
            refreshLock.unlock();
        }
    }

    private CachedEndpoints fetch() {
        try {
            Map<String, String> endpoints = CatalogueCallExecutor.callWithRetries(
                            () -> stub.listRegions(ListRegionsRequest.getDefaultInstance()))
                    .getRegionsList()
                    .stream()
                    .collect(Collectors.toMap(Region::getName, Region::getEndpoint));
            return new CachedEndpoints(endpoints, ticker.read() + REFRESH_INTERVAL.toNanos());
        } catch (ServiceFailure _) {
            return new CachedEndpoints(cached.endpoints(), ticker.read() + RETRY_INTERVAL.toNanos());
        }
    }
}
