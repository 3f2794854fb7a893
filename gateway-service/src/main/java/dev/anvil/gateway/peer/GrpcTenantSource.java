package dev.anvil.gateway.peer;

import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.backend.catalogue.TenantSource;
import dev.anvil.metadata.v1.FindTenantsRequest;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.metadata.v1.TenantCatalogueGrpc.TenantCatalogueBlockingStub;
import io.grpc.Channel;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Looks up tenants through the metadata service. */
@Component
final class GrpcTenantSource implements TenantSource {
    private final TenantCatalogueBlockingStub stub;

    GrpcTenantSource(Channel channel) {
        this.stub = TenantCatalogueGrpc.newBlockingStub(channel);
    }

    @Override
    public Optional<Tenant> findByCanonicalId(String canonicalId) {
        return find(FindTenantsRequest.newBuilder().setCanonicalId(canonicalId).build()).stream()
                .findFirst();
    }

    @Override
    public Optional<Tenant> findByAccountId(String accountId) {
        return find(FindTenantsRequest.newBuilder().setAccountId(accountId).build()).stream()
                .findFirst();
    }

    @Override
    public List<Tenant> findByEmail(String email) {
        return find(FindTenantsRequest.newBuilder().setEmail(email).build());
    }

    private List<Tenant> find(FindTenantsRequest request) {
        return CatalogueCallExecutor.callWithRetries(() -> stub.findTenants(request)).getTenantsList().stream()
                .map(TenantProtoConverter::tenant)
                .toList();
    }
}
