package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;

import dev.anvil.catalogue.feed.FeedCatalogue;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.catalogue.peer.FeedProtoConverter;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.feed.FeedStore;
import dev.anvil.metadata.v1.FeedCatalogueGrpc.FeedCatalogueImplBase;
import dev.anvil.metadata.v1.OpenFeedRequest;
import dev.anvil.metadata.v1.OpenFeedResponse;
import dev.anvil.metadata.v1.ReadFeedRequest;
import dev.anvil.metadata.v1.ReadFeedResponse;
import dev.anvil.model.BucketId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.RequestArguments;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnRegionalDatabase
final class FeedCatalogueService extends FeedCatalogueImplBase {
    private final FeedStore feeds;
    private final ShutdownSignal shutdown;

    FeedCatalogueService(FeedStore feeds, ShutdownSignal shutdown) {
        this.feeds = feeds;
        this.shutdown = shutdown;
    }

    @Override
    public void openFeed(OpenFeedRequest request, StreamObserver<OpenFeedResponse> observer) {
        respond(observer, () -> {
            BucketId bucket = RequestArguments.read(request.getBucketId(), IdBytesConverter::bucket);
            return FeedProtoConverter.message(feeds.open(bucket, FeedProtoConverter.since(request)));
        });
    }

    @Override
    public void findFeed(OpenFeedRequest request, StreamObserver<OpenFeedResponse> observer) {
        respond(observer, () -> {
            BucketId bucket = RequestArguments.read(request.getBucketId(), IdBytesConverter::bucket);
            return FeedProtoConverter.message(feeds.find(bucket, FeedProtoConverter.since(request))
                    .orElseThrow(() -> RefusalReason.NOT_FOUND.failure("the change feed of the bucket is off")));
        });
    }

    @Override
    public void readFeed(ReadFeedRequest request, StreamObserver<ReadFeedResponse> observer) {
        respond(observer, () -> {
            BucketId bucket = RequestArguments.read(request.getBucketId(), IdBytesConverter::bucket);
            FeedCursor cursor = RequestArguments.read(request.getCursor(), FeedCursor::parse);
            String prefix = PostgresTextValidator.of("the prefix", request.getPrefix());
            int limit = ClampedPageSize.of(request.getLimit(), FeedCatalogue.MAX_EVENTS);
            if (request.getBackwards()) {
                return FeedProtoConverter.message(feeds.readBackwards(bucket, cursor, prefix, limit));
            }
            Context call = Context.current();
            Duration wait = RequestedDuration.ofMillis(request.getWaitMillis(), FeedCatalogue.MAX_WAIT);
            return FeedProtoConverter.message(feeds.read(
                    bucket, cursor, prefix, limit, wait, () -> !call.isCancelled() && !shutdown.isShuttingDown()));
        });
    }
}
