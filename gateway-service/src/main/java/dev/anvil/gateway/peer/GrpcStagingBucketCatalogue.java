package dev.anvil.gateway.peer;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.ChangeOptions;
import dev.anvil.api.v1.GetChangeRequest;
import dev.anvil.api.v1.HistoryServiceGrpc;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.attribute.RetentionMode;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gateway.backend.catalogue.StagingBucketCatalogue;
import dev.anvil.metadata.v1.CreateStagingBucketRequest;
import dev.anvil.metadata.v1.HistoryCatalogueGrpc;
import dev.anvil.metadata.v1.PublishStagingBucketRequest;
import dev.anvil.metadata.v1.StagingBucket;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.credential.AuditActorContext;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.message.ProtoTimestamps;
import io.grpc.Channel;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/** Accesses staging buckets through the metadata service. */
@Component
final class GrpcStagingBucketCatalogue implements StagingBucketCatalogue {
    /** A change waits for another one in the same bucket, and then for its own first pages. */
    private static final Duration PUBLISH_WAIT = Duration.ofSeconds(20);

    /** Each call waits two seconds. */
    private static final int MAX_POLLS = 150;

    /** A lease lasts five minutes. */
    private static final Duration RENEWAL = Duration.ofMinutes(1);

    /** One for each running extraction. */
    private final Set<BucketId> leased = ConcurrentHashMap.newKeySet();

    private final HistoryCatalogueGrpc.HistoryCatalogueBlockingStub catalogue;
    private final HistoryServiceGrpc.HistoryServiceBlockingStub history;

    GrpcStagingBucketCatalogue(Channel channel) {
        this.catalogue = HistoryCatalogueGrpc.newBlockingStub(channel);
        this.history = HistoryServiceGrpc.newBlockingStub(channel);
    }

    @Override
    public BucketId create(BucketId target) {
        CreateStagingBucketRequest request = CreateStagingBucketRequest.newBuilder()
                .setTargetBucketId(IdBytesConverter.of(target))
                .build();
        BucketId staging = IdBytesConverter.bucket(
                CatalogueCallExecutor.callWithRetries(() -> catalogue.createStagingBucket(request))
                        .getBucketId());
        leased.add(staging);
        return staging;
    }

    @Bean
    BackgroundTask stagingLeases() {
        return BackgroundTask.every(RENEWAL, "staging-leases", this::renewLeases);
    }

    void renewLeases() {
        for (BucketId staging : leased) {
            CatalogueCallExecutor.callWithRetries(() -> catalogue.renewStagingBucket(message(staging)));
        }
    }

    @Override
    public void publish(BucketId staging, Bucket target, @Nullable Retention retention, Author author, String caller) {
        // From now on the change keeps the bucket.
        leased.remove(staging);
        BucketChange change = start(staging, target, retention, author, caller);
        GetChangeRequest progress = GetChangeRequest.newBuilder()
                .setBucket(target.name().value())
                .setTenantId(target.tenant().toString())
                .setChangeId(change.getChangeId())
                .build();
        for (int poll = 0; poll < MAX_POLLS && change.getState() == BucketChange.State.PREPARING; poll++) {
            change = CatalogueCallExecutor.callWithRetries(() -> history.getChange(progress));
        }
        switch (change.getState()) {
            case APPLYING, DONE -> {}
            case CONFLICT -> throw RefusalReason.CONFLICT.failure("other clients have changed the same keys");
            default -> throw RefusalReason.CATALOGUE_AWAY.failure("the objects are not visible yet");
        }
    }

    private BucketChange start(
            BucketId staging, Bucket target, @Nullable Retention retention, Author author, String caller) {
        ChangeOptions.Builder options = ChangeOptions.newBuilder().setAuthor(author.id());
        if (retention != null) {
            options.setComplianceMode(retention.mode() == RetentionMode.COMPLIANCE)
                    .setRetainUntil(ProtoTimestamps.message(retention.until()));
        }
        PublishStagingBucketRequest request = PublishStagingBucketRequest.newBuilder()
                .setStagingBucketId(IdBytesConverter.of(staging))
                .setTargetBucketId(IdBytesConverter.of(target.id()))
                .setOptions(options)
                .build();
        return CatalogueCallExecutor.callOnce(
                catalogue.withInterceptors(AuditActorContext.clientInterceptor(caller)),
                PUBLISH_WAIT,
                stub -> stub.publishStagingBucket(request));
    }

    @Override
    public void delete(BucketId staging) {
        leased.remove(staging);
        CatalogueCallExecutor.callWithRetries(() -> catalogue.deleteStagingBucket(message(staging)));
    }

    private static StagingBucket message(BucketId staging) {
        return StagingBucket.newBuilder()
                .setBucketId(IdBytesConverter.of(staging))
                .build();
    }
}
