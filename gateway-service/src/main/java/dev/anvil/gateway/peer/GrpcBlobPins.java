package dev.anvil.gateway.peer;

import dev.anvil.catalogue.blob.BlobPins;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.BlobCatalogueGrpc.BlobCatalogueBlockingStub;
import dev.anvil.metadata.v1.HoldBlobsRequest;
import dev.anvil.metadata.v1.HoldBlobsResponse;
import dev.anvil.model.BlobId;
import io.grpc.Channel;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

@Component
final class GrpcBlobPins implements BlobPins {
    private final BlobCatalogueBlockingStub stub;

    GrpcBlobPins(Channel channel) {
        this.stub = BlobCatalogueGrpc.newBlockingStub(channel);
    }

    @Override
    public PinResult pin(List<BlobId> blobs) {
        HoldBlobsRequest request = HoldBlobsRequest.newBuilder()
                .addAllBlobIds(IdBytesConverter.ofBlobs(blobs))
                .build();
        HoldBlobsResponse response = CatalogueCallExecutor.callWithRetries(() -> stub.holdBlobs(request));
        return new PinResult(
                Set.copyOf(IdBytesConverter.blobs(response.getDeadList())),
                Duration.ofMillis(response.getStayMillis()));
    }
}
