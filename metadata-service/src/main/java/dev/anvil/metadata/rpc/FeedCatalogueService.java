package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;

import dev.anvil.api.v1.EventPage;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.catalogue.feed.Feeds;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.feed.FeedStore;
import dev.anvil.metadata.v1.FeedCatalogueGrpc.FeedCatalogueImplBase;
import dev.anvil.metadata.v1.OpenFeedRequest;
import dev.anvil.metadata.v1.ReadFeedRequest;
import dev.anvil.model.BucketId;
import dev.anvil.runtime.failure.RequestArguments;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnRegionalDatabase
final class FeedCatalogueService extends FeedCatalogueImplBase {
    /** Later times have the same effect, and the database does not accept all of them. */
    private static final long LATEST_MICROS =
            Instant.parse("9999-01-01T00:00:00Z").toEpochMilli() * 1_000;

    private final FeedStore feeds;
    private final ShutdownSignal shutdown;

    FeedCatalogueService(FeedStore feeds, ShutdownSignal shutdown) {
        this.feeds = feeds;
        this.shutdown = shutdown;
    }

    @Override
    public void openFeed(OpenFeedRequest request, StreamObserver<EventPage> observer) {
        respond(observer, () -> {
            BucketId bucket = RequestArguments.read(request.getBucketId(), IdBytesConverter::bucket);
            return feeds.open(bucket, since(request));
        });
    }

    @Override
    public void findFeed(OpenFeedRequest request, StreamObserver<EventPage> observer) {
        respond(observer, () -> {
            BucketId bucket = RequestArguments.read(request.getBucketId(), IdBytesConverter::bucket);
            return feeds.find(bucket, since(request)).orElseGet(EventPage::getDefaultInstance);
        });
    }

    @Override
    public void readFeed(ReadFeedRequest request, StreamObserver<EventPage> observer) {
        respond(observer, () -> {
            BucketId bucket = RequestArguments.read(request.getBucketId(), IdBytesConverter::bucket);
            FeedCursor cursor = RequestArguments.read(request.getCursor(), FeedCursor::parse);
            String prefix = PostgresTextValidator.of("the prefix", request.getPrefix());
            int limit = ClampedPageSize.of(request.getLimit(), Feeds.MAX_EVENTS);
            if (request.getBackwards()) {
                return feeds.readBackwards(bucket, cursor, prefix, limit);
            }
            Context call = Context.current();
            Duration wait = RequestedDuration.ofMillis(request.getWaitMillis(), Feeds.MAX_WAIT);
            return feeds.read(
                    bucket, cursor, prefix, limit, wait, () -> !call.isCancelled() && !shutdown.isShuttingDown());
        });
    }

    private static @Nullable Instant since(OpenFeedRequest request) {
        long micros = Math.clamp(request.getSinceMicros(), 0, LATEST_MICROS);
        return request.hasSinceMicros() ? Instant.EPOCH.plus(micros, ChronoUnit.MICROS) : null;
    }
}
