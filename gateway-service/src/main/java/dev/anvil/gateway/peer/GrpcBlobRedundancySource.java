package dev.anvil.gateway.peer;

import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.redundancy.BlobRedundancy;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.gateway.backend.cluster.BlobRedundancySource;
import dev.anvil.gateway.backend.cluster.NewBlobTolerance;
import dev.anvil.gateway.backend.cluster.PlacementViewSource;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.CensusCatalogueGrpc.CensusCatalogueBlockingStub;
import dev.anvil.metadata.v1.GetCensusRequest;
import dev.anvil.runtime.membership.MembershipLink;
import io.grpc.Channel;
import org.springframework.stereotype.Component;

@Component
final class GrpcBlobRedundancySource implements BlobRedundancySource {
    private final CensusCatalogueBlockingStub stub;
    private final MembershipLink membership;
    private final PlacementViewSource placement;

    GrpcBlobRedundancySource(Channel channel, MembershipLink membership, PlacementViewSource placement) {
        this.stub = CensusCatalogueGrpc.newBlockingStub(channel);
        this.membership = membership;
        this.placement = placement;
    }

    @Override
    public BlobRedundancy current() {
        DriveTopology drives = DriveTopology.of(membership.current());
        GetCensusRequest.Builder request =
                GetCensusRequest.newBuilder().setDrives(CensusProtoConverter.message(drives));
        NewBlobTolerance.of(placement.current(), drives)
                .ifPresent(tolerance -> request.setNewBlobs(CensusProtoConverter.message(tolerance)));
        return CensusProtoConverter.redundancy(
                CatalogueCallExecutor.callWithRetries(() -> stub.getCensus(request.build())));
    }
}
