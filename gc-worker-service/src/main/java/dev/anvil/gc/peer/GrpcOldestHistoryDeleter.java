package dev.anvil.gc.peer;

import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.gc.history.OldestHistoryDeleter;
import dev.anvil.metadata.v1.DropOldestHistoryRequest;
import dev.anvil.metadata.v1.DropOldestHistoryResponse;
import dev.anvil.metadata.v1.HistoryCatalogueGrpc;
import io.grpc.Channel;
import java.time.Duration;
import org.springframework.stereotype.Component;

/** Deletes history through the metadata service. */
@Component
final class GrpcOldestHistoryDeleter implements OldestHistoryDeleter {
    private static final Duration WAIT = Duration.ofSeconds(20);

    private final HistoryCatalogueGrpc.HistoryCatalogueBlockingStub stub;

    GrpcOldestHistoryDeleter(Channel metadataChannel) {
        this.stub = HistoryCatalogueGrpc.newBlockingStub(metadataChannel);
    }

    @Override
    public Dropped dropOldest(long bytes) {
        DropOldestHistoryRequest request =
                DropOldestHistoryRequest.newBuilder().setBytes(bytes).build();
        DropOldestHistoryResponse response =
                CatalogueCallExecutor.callOnce(stub, WAIT, catalogue -> catalogue.dropOldestHistory(request));
        return new Dropped(response.getBytes(), response.getExhausted());
    }
}
