package dev.anvil.metadata.rpc;

import static dev.anvil.runtime.failure.IllegalArgumentExceptionTranslator.read;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.DatabaseSpace;
import dev.anvil.metadata.history.Branches;
import dev.anvil.metadata.history.BucketChangeRequest;
import dev.anvil.metadata.history.BucketChanges;
import dev.anvil.metadata.history.HistoryExpiry;
import dev.anvil.metadata.v1.CreateStagingBucketRequest;
import dev.anvil.metadata.v1.DeleteStagingBucketResponse;
import dev.anvil.metadata.v1.DropOldestHistoryRequest;
import dev.anvil.metadata.v1.DropOldestHistoryResponse;
import dev.anvil.metadata.v1.HistoryCatalogueGrpc;
import dev.anvil.metadata.v1.PublishStagingBucketRequest;
import dev.anvil.metadata.v1.StagingBucket;
import dev.anvil.model.BucketId;
import io.grpc.stub.StreamObserver;
import java.util.UUID;
import org.springframework.stereotype.Component;

/** Staging buckets for gateways, and the deletion of history for workers. */
@Component
@ConditionalOnGlobalDatabase
@ConditionalOnRegionalDatabase
final class HistoryCatalogueService extends HistoryCatalogueGrpc.HistoryCatalogueImplBase {
    private final Branches branches;
    private final BucketChanges changes;
    private final HistoryExpiry expiry;
    private final DatabaseSpace space;

    HistoryCatalogueService(Branches branches, BucketChanges changes, HistoryExpiry expiry, DatabaseSpace space) {
        this.branches = branches;
        this.changes = changes;
        this.expiry = expiry;
        this.space = space;
    }

    @Override
    public void createStagingBucket(CreateStagingBucketRequest request, StreamObserver<StagingBucket> observer) {
        space.requireForAddition();
        UnaryResponseSender.send(
                observer,
                StagingBucket.newBuilder()
                        .setBucketId(IdBytesConverter.of(branches.createStagingBucket()))
                        .build());
    }

    @Override
    public void publishStagingBucket(PublishStagingBucketRequest request, StreamObserver<BucketChange> observer) {
        space.requireForAddition();
        BucketId target = read(request.getTargetBucketId(), IdBytesConverter::bucket);
        UUID id = changes.start(
                BucketChangeRequest.extract(target, read(request.getStagingBucketId(), IdBytesConverter::bucket)),
                HistoryProtoConverter.retention(request.getOptions()));
        UnaryResponseSender.send(
                observer, HistoryProtoConverter.message(changes.await(target, id, BucketHistoryService.CHANGE_WAIT)));
    }

    @Override
    public void deleteStagingBucket(StagingBucket request, StreamObserver<DeleteStagingBucketResponse> observer) {
        branches.delete(read(request.getBucketId(), IdBytesConverter::bucket));
        UnaryResponseSender.send(observer, DeleteStagingBucketResponse.getDefaultInstance());
    }

    @Override
    public void dropOldestHistory(
            DropOldestHistoryRequest request, StreamObserver<DropOldestHistoryResponse> observer) {
        HistoryExpiry.Dropped dropped = expiry.dropOldest(request.getBytes());
        UnaryResponseSender.send(
                observer,
                DropOldestHistoryResponse.newBuilder()
                        .setBytes(dropped.bytes())
                        .setExhausted(dropped.exhausted())
                        .build());
    }
}
