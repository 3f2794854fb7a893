package dev.anvil.metadata.rpc;

import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.invalidation.InvalidationHub;
import dev.anvil.metadata.v1.Change;
import dev.anvil.metadata.v1.ChangeFeedGrpc;
import dev.anvil.metadata.v1.WatchChangesRequest;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnGlobalDatabase
final class InvalidationService extends ChangeFeedGrpc.ChangeFeedImplBase {
    private final InvalidationHub hub;
    private final ShutdownSignal shutdown;

    InvalidationService(InvalidationHub hub, ShutdownSignal shutdown) {
        this.hub = hub;
        this.shutdown = shutdown;
    }

    @Override
    public void watchChanges(WatchChangesRequest request, StreamObserver<Change> observer) {
        new InvalidationStream((ServerCallStreamObserver<Change>) observer, hub, shutdown).open();
    }
}
