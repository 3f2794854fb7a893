package dev.anvil.metadata.rpc;

import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.invalidation.InvalidationHub;
import dev.anvil.metadata.v1.Invalidation;
import dev.anvil.metadata.v1.InvalidationsGrpc;
import dev.anvil.metadata.v1.WatchInvalidationsRequest;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnGlobalDatabase
final class InvalidationService extends InvalidationsGrpc.InvalidationsImplBase {
    private final InvalidationHub hub;
    private final ShutdownSignal shutdown;

    InvalidationService(InvalidationHub hub, ShutdownSignal shutdown) {
        this.hub = hub;
        this.shutdown = shutdown;
    }

    @Override
    public void watchInvalidations(WatchInvalidationsRequest request, StreamObserver<Invalidation> observer) {
        new InvalidationStream((ServerCallStreamObserver<Invalidation>) observer, hub, shutdown).open();
    }
}
