package dev.anvil.gateway.peer;

import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.gateway.background.redundancy.CatalogueCopiesSource;
import dev.anvil.metadata.v1.CatalogueHealthGrpc;
import dev.anvil.metadata.v1.CatalogueHealthGrpc.CatalogueHealthBlockingStub;
import dev.anvil.metadata.v1.DescribeCopiesRequest;
import dev.anvil.model.redundancy.CatalogueCopies;
import dev.anvil.status.CopiesProtoConverter;
import io.grpc.Channel;
import org.springframework.stereotype.Component;

@Component
final class GrpcCatalogueCopiesSource implements CatalogueCopiesSource {
    private final CatalogueHealthBlockingStub stub;

    GrpcCatalogueCopiesSource(Channel channel) {
        this.stub = CatalogueHealthGrpc.newBlockingStub(channel);
    }

    @Override
    public CatalogueCopies current() {
        return CopiesProtoConverter.copies(CatalogueCallExecutor.callWithRetries(
                () -> stub.describeCopies(DescribeCopiesRequest.getDefaultInstance())));
    }
}
