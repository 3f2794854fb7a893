package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.admin.v1.CreateRegionRequest;
import dev.anvil.admin.v1.DeleteRegionRequest;
import dev.anvil.admin.v1.DeleteRegionResponse;
import dev.anvil.admin.v1.ListRegionsRequest;
import dev.anvil.admin.v1.ListRegionsResponse;
import dev.anvil.admin.v1.Region;
import dev.anvil.admin.v1.UpdateRegionRequest;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.region.RegionStore;
import dev.anvil.metadata.v1.RegionCatalogueGrpc.RegionCatalogueImplBase;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.stub.StreamObserver;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnGlobalDatabase
final class RegionCatalogueService extends RegionCatalogueImplBase {
    private final RegionStore regions;
    private final RegionName ownRegion;
    private final AuditLog audit;

    RegionCatalogueService(RegionStore regions, RegionName ownRegion, AuditLog audit) {
        this.ownRegion = ownRegion;
        this.audit = audit;
        this.regions = regions;
    }

    @Override
    public void createRegion(CreateRegionRequest request, StreamObserver<Region> observer) {
        respond(observer, () -> {
            String endpoint = PostgresTextValidator.of("the endpoint", request.getEndpoint());
            return audit.change(
                    "region.create",
                    request.getName(),
                    "endpoint '" + endpoint + "'",
                    () -> regions.create(read(request.getName(), RegionName::new), endpoint));
        });
    }

    @Override
    public void listRegions(ListRegionsRequest request, StreamObserver<ListRegionsResponse> observer) {
        respond(
                observer,
                () -> ListRegionsResponse.newBuilder()
                        .addAllRegions(regions.list())
                        .build());
    }

    @Override
    public void updateRegion(UpdateRegionRequest request, StreamObserver<Region> observer) {
        respond(observer, () -> {
            String endpoint = PostgresTextValidator.of("the endpoint", request.getEndpoint());
            return audit.change(
                    "region.update",
                    request.getName(),
                    "endpoint '" + endpoint + "'",
                    () -> regions.update(read(request.getName(), RegionName::new), endpoint));
        });
    }

    @Override
    public void deleteRegion(DeleteRegionRequest request, StreamObserver<DeleteRegionResponse> observer) {
        respond(observer, () -> {
            RegionName name = read(request.getName(), RegionName::new);
            if (name.equals(ownRegion)) {
                throw ServiceFailure.invalid(
                        "region '" + name + "' is the region of this service, which cannot delete it");
            }
            return audit.change("region.delete", name.value(), "", () -> {
                regions.delete(name);
                return DeleteRegionResponse.getDefaultInstance();
            });
        });
    }
}
