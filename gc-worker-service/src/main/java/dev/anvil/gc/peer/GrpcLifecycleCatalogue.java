package dev.anvil.gc.peer;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.emptyIfNotFound;

import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.LookUpBucketRequest;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.DeletionSucceeded;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.listing.UploadPage;
import dev.anvil.catalogue.listing.UploadQuery;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.catalogue.listing.VersionQuery;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gc.expire.LifecycleCatalogue;
import dev.anvil.metadata.v1.BucketCatalogueGrpc;
import dev.anvil.metadata.v1.BucketCatalogueGrpc.BucketCatalogueBlockingStub;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import io.grpc.Channel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Accesses the contents of buckets through the metadata service. */
@Component
final class GrpcLifecycleCatalogue implements LifecycleCatalogue {
    private static final String LIFECYCLE = "lifecycle";

    private final BucketCatalogueBlockingStub buckets;
    private final ObjectCatalogue objects;
    private final UploadCatalogue uploads;

    GrpcLifecycleCatalogue(Channel channel, ObjectCatalogue objects, UploadCatalogue uploads) {
        this.buckets = BucketCatalogueGrpc.newBlockingStub(channel);
        this.objects = objects;
        this.uploads = uploads;
    }

    @Override
    public Optional<BucketLifecycle> find(String name) {
        LookUpBucketRequest request =
                LookUpBucketRequest.newBuilder().setName(name).build();
        return CatalogueCallExecutor.find(() -> buckets.lookUpBucket(request))
                .map(GrpcLifecycleCatalogue::bucketLifecycle);
    }

    private static BucketLifecycle bucketLifecycle(Bucket bucket) {
        return new BucketLifecycle(
                IdBytesConverter.bucket(bucket.getBucketId()),
                Optional.ofNullable(bucket.getSettingsMap().get(LIFECYCLE)));
    }

    @Override
    public VersionPage versions(BucketId bucket, String prefix, String afterKey, String afterVersion, int limit) {
        return objects.listVersions(new VersionQuery(bucket, prefix, "", afterKey, afterVersion, limit));
    }

    @Override
    public UploadPage uploads(BucketId bucket, String prefix, String afterKey, String afterUpload) {
        return uploads.list(new UploadQuery(bucket, prefix, "", afterKey, afterUpload, PAGE));
    }

    /** If the version has been deleted, it has no tags, and its deletion will have no effect. */
    @Override
    public Map<String, String> tags(BucketId bucket, ObjectKey key, VersionId version) {
        return emptyIfNotFound(() -> objects.lookUp(bucket, key, version, null)).stream()
                .flatMap(found ->
                        found instanceof ObjectVersion object ? object.attributes().tags().stream() : Stream.empty())
                .collect(Collectors.toMap(Tag::key, Tag::value));
    }

    @Override
    public int delete(BucketId bucket, List<DeletionRequest> deletions) {
        List<DeletionRequest> expirations = deletions.stream()
                .map(deletion -> deletion.by(Author.LIFECYCLE))
                .toList();
        return deletions.isEmpty()
                ? 0
                : (int) objects.deleteAll(bucket, expirations).stream()
                        .filter(DeletionSucceeded.class::isInstance)
                        .count();
    }

    /** An upload that was completed or aborted in the meantime no longer exists. */
    @Override
    public void abort(UploadRef upload) {
        var _ = emptyIfNotFound(() -> {
            uploads.abort(upload);
            return upload;
        });
    }
}
