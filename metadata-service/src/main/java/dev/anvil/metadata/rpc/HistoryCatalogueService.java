package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.bucket.BucketStore;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.DatabaseSpaceGuard;
import dev.anvil.metadata.history.BranchStore;
import dev.anvil.metadata.history.ChangeExecutor;
import dev.anvil.metadata.history.ChangeRequest;
import dev.anvil.metadata.history.HistoryEviction;
import dev.anvil.metadata.listing.ObjectScanner;
import dev.anvil.metadata.v1.CreateStagingBucketRequest;
import dev.anvil.metadata.v1.DeleteStagingBucketResponse;
import dev.anvil.metadata.v1.DropOldestHistoryRequest;
import dev.anvil.metadata.v1.DropOldestHistoryResponse;
import dev.anvil.metadata.v1.HistoryCatalogueGrpc.HistoryCatalogueImplBase;
import dev.anvil.metadata.v1.PublishStagingBucketRequest;
import dev.anvil.metadata.v1.SearchRequest;
import dev.anvil.metadata.v1.SearchResponse;
import dev.anvil.metadata.v1.StagingBucket;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.PointInTime;
import dev.anvil.model.TenantId;
import io.grpc.stub.StreamObserver;
import java.util.UUID;
import org.springframework.grpc.server.service.GrpcService;

/** Searches, staging buckets and the early deletion of history, for gateways. */
@GrpcService
@ConditionalOnGlobalDatabase
@ConditionalOnRegionalDatabase
final class HistoryCatalogueService extends HistoryCatalogueImplBase {
    private final BranchStore branches;
    private final ChangeExecutor changes;
    private final HistoryEviction eviction;
    private final DatabaseSpaceGuard space;
    private final BucketStore buckets;
    private final ObjectScanner scanner;

    HistoryCatalogueService(
            BranchStore branches,
            ChangeExecutor changes,
            HistoryEviction eviction,
            DatabaseSpaceGuard space,
            BucketStore buckets,
            ObjectScanner scanner) {
        this.branches = branches;
        this.changes = changes;
        this.eviction = eviction;
        this.space = space;
        this.buckets = buckets;
        this.scanner = scanner;
    }

    @Override
    public void find(SearchRequest request, StreamObserver<SearchResponse> observer) {
        respond(observer, () -> {
            TenantId tenant = read(request.getSearch().getTenantId(), TenantId::parse);
            BucketId bucket = buckets.getLocal(read(request.getSearch().getBucket(), BucketName::new), tenant)
                    .id();
            String at = request.getSearch().getAt();
            return scanner.scan(tenant, at.isEmpty() ? bucket : bucket.at(read(at, PointInTime::parse)), request);
        });
    }

    @Override
    public void createStagingBucket(CreateStagingBucketRequest request, StreamObserver<StagingBucket> observer) {
        respond(observer, () -> {
            space.requireForAddition();
            BucketId target = read(request.getTargetBucketId(), IdBytesConverter::bucket);
            return StagingBucket.newBuilder()
                    .setBucketId(IdBytesConverter.of(branches.createStagingBucket(target)))
                    .build();
        });
    }

    @Override
    public void renewStagingBucket(StagingBucket request, StreamObserver<StagingBucket> observer) {
        respond(observer, () -> {
            branches.renewStagingBucket(read(request.getBucketId(), IdBytesConverter::bucket));
            return request;
        });
    }

    @Override
    public void publishStagingBucket(PublishStagingBucketRequest request, StreamObserver<BucketChange> observer) {
        respond(observer, () -> {
            space.requireForAddition();
            BucketId target = read(request.getTargetBucketId(), IdBytesConverter::bucket);
            UUID id = changes.start(
                    ChangeRequest.extract(target, read(request.getStagingBucketId(), IdBytesConverter::bucket))
                            .by(HistoryArguments.author(request.getOptions().getAuthor())),
                    HistoryArguments.retention(request.getOptions()));
            return changes.await(target, id, BucketHistoryService.CHANGE_WAIT);
        });
    }

    @Override
    public void deleteStagingBucket(StagingBucket request, StreamObserver<DeleteStagingBucketResponse> observer) {
        respond(observer, () -> {
            branches.delete(read(request.getBucketId(), IdBytesConverter::bucket));
            return DeleteStagingBucketResponse.getDefaultInstance();
        });
    }

    @Override
    public void dropOldestHistory(
            DropOldestHistoryRequest request, StreamObserver<DropOldestHistoryResponse> observer) {
        respond(observer, () -> eviction.makeRoom(request.getBytes(), request.getMinBytes()));
    }
}
