package dev.anvil.gateway.peer;

import dev.anvil.catalogue.feed.FeedCatalogue;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.catalogue.feed.FeedPage;
import dev.anvil.catalogue.feed.FeedStart;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.catalogue.peer.FeedProtoConverter;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.v1.FeedCatalogueGrpc;
import dev.anvil.metadata.v1.FeedCatalogueGrpc.FeedCatalogueBlockingStub;
import dev.anvil.metadata.v1.OpenFeedRequest;
import dev.anvil.metadata.v1.ReadFeedRequest;
import dev.anvil.model.BucketId;
import io.grpc.Channel;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

@Component
final class GrpcFeedCatalogue implements FeedCatalogue {
    private final FeedCatalogueBlockingStub stub;

    GrpcFeedCatalogue(Channel channel) {
        this.stub = FeedCatalogueGrpc.newBlockingStub(channel);
    }

    @Override
    public FeedStart open(BucketId bucket, @Nullable Instant since) {
        OpenFeedRequest request = FeedProtoConverter.message(bucket, since);
        return FeedProtoConverter.start(CatalogueCallExecutor.callWithRetries(() -> stub.openFeed(request)));
    }

    @Override
    public Optional<FeedStart> find(BucketId bucket, @Nullable Instant since) {
        OpenFeedRequest request = FeedProtoConverter.message(bucket, since);
        return CatalogueCallExecutor.find(() -> stub.findFeed(request)).map(FeedProtoConverter::start);
    }

    @Override
    public FeedPage read(BucketId bucket, FeedCursor cursor, String prefix, int limit, Duration wait) {
        ReadFeedRequest request = request(bucket, cursor, prefix, limit)
                .setWaitMillis(Math.toIntExact(wait.toMillis()))
                .build();
        return FeedProtoConverter.page(CatalogueCallExecutor.callOnce(stub, wait, feeds -> feeds.readFeed(request)));
    }

    @Override
    public FeedPage readBackwards(BucketId bucket, FeedCursor cursor, String prefix, int limit) {
        ReadFeedRequest request =
                request(bucket, cursor, prefix, limit).setBackwards(true).build();
        return FeedProtoConverter.page(CatalogueCallExecutor.callWithRetries(() -> stub.readFeed(request)));
    }

    private static ReadFeedRequest.Builder request(BucketId bucket, FeedCursor cursor, String prefix, int limit) {
        return ReadFeedRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(bucket))
                .setCursor(cursor.toString())
                .setPrefix(prefix)
                .setLimit(limit);
    }
}
