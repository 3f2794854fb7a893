package dev.anvil.catalogue.peer;

import static dev.anvil.catalogue.peer.AttributeProtoConverter.ifPresent;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.DeletionResult;
import dev.anvil.catalogue.DeletionSucceeded;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectCopyCommit;
import dev.anvil.catalogue.ObjectLockChange;
import dev.anvil.catalogue.ObjectPartPage;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.ResolvedVersion;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.ObjectPage;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.catalogue.listing.VersionQuery;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.BlobCatalogueGrpc.BlobCatalogueBlockingStub;
import dev.anvil.metadata.v1.CommitObjectRequest;
import dev.anvil.metadata.v1.CopyObjectRequest;
import dev.anvil.metadata.v1.DeleteObjectRequest;
import dev.anvil.metadata.v1.DeleteObjectsRequest;
import dev.anvil.metadata.v1.DescribePartsRequest;
import dev.anvil.metadata.v1.ListObjectsRequest;
import dev.anvil.metadata.v1.ListVersionsRequest;
import dev.anvil.metadata.v1.LookUpBlobsRequest;
import dev.anvil.metadata.v1.LookUpObjectRequest;
import dev.anvil.metadata.v1.ObjectCatalogueGrpc;
import dev.anvil.metadata.v1.ObjectCatalogueGrpc.ObjectCatalogueBlockingStub;
import dev.anvil.metadata.v1.TagSet;
import dev.anvil.metadata.v1.UpdateObjectRequest;
import dev.anvil.model.Author;
import dev.anvil.model.BlobId;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import io.grpc.Channel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Accesses the objects of the region through the metadata service. */
public final class GrpcObjectCatalogue implements ObjectCatalogue {
    /** Longer than the default, because a request can contain a thousand deletions, each with its own transaction. */
    private static final Duration DELETE_DEADLINE = Duration.ofSeconds(60);

    private final ObjectCatalogueBlockingStub stub;
    private final BlobCatalogueBlockingStub blobs;

    public GrpcObjectCatalogue(Channel channel) {
        this.stub = ObjectCatalogueGrpc.newBlockingStub(channel);
        this.blobs = BlobCatalogueGrpc.newBlockingStub(channel);
    }

    @Override
    public CommittedVersion commit(ObjectCommit commit) {
        CommitObjectRequest request = ObjectProtoConverter.message(commit);
        // The version id and the shard ids make repetitions idempotent.
        return ObjectProtoConverter.committed(CatalogueCallExecutor.commit(() -> stub.commitObject(request)));
    }

    @Override
    public ResolvedVersion lookUp(
            BucketId bucket, ObjectKey key, @Nullable VersionId version, @Nullable ByteSelection bytes) {
        var request = LookUpObjectRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(bucket))
                .setKey(key.value());
        ifPresent(version, id -> request.setVersionId(id.value()));
        ifPresent(bytes, selection -> request.setBytes(ObjectProtoConverter.message(selection)));
        return ObjectProtoConverter.resolved(
                CatalogueCallExecutor.callWithRetries(() -> stub.lookUpObject(request.build())));
    }

    @Override
    public Map<BlobId, BlobStatus.Known> layouts(List<BlobId> ids) {
        LookUpBlobsRequest request = LookUpBlobsRequest.newBuilder()
                .addAllBlobIds(IdBytesConverter.ofBlobs(ids))
                .build();
        Map<BlobId, BlobStatus.Known> layouts = new HashMap<>();
        for (var message : CatalogueCallExecutor.callWithRetries(() -> blobs.lookUpBlobs(request))
                .getBlobsList()) {
            if (BlobProtoConverter.status(message) instanceof BlobStatus.Known known) {
                layouts.put(known.layout().blob(), known);
            }
        }
        return layouts;
    }

    @Override
    public DeletionSucceeded delete(BucketId bucket, DeletionRequest deletion) {
        DeleteObjectRequest request = ObjectProtoConverter.message(bucket, deletion);
        return ObjectProtoConverter.deleted(CatalogueCallExecutor.callOnce(() -> stub.deleteObject(request)));
    }

    @Override
    public List<DeletionResult> deleteAll(BucketId bucket, List<DeletionRequest> deletions) {
        var request = DeleteObjectsRequest.newBuilder().setBucketId(IdBytesConverter.of(bucket));
        deletions.forEach(deletion -> request.addDeletions(ObjectProtoConverter.message(bucket, deletion)));
        var response = CatalogueCallExecutor.callOnce(
                () -> stub.withDeadlineAfter(DELETE_DEADLINE.toMillis(), TimeUnit.MILLISECONDS)
                        .deleteObjects(request.build()));
        if (response.getResultsCount() != deletions.size()) {
            throw new IllegalStateException(
                    response.getResultsCount() + " results for " + deletions.size() + " deletions");
        }
        return response.getResultsList().stream()
                .map(ObjectProtoConverter::result)
                .toList();
    }

    @Override
    public CommittedVersion copy(ObjectCopyCommit copy) {
        CopyObjectRequest request = ObjectProtoConverter.message(copy);
        return ObjectProtoConverter.committed(CatalogueCallExecutor.callWithRetries(() -> stub.copyObject(request)));
    }

    @Override
    public VersionId putTags(BucketId bucket, ObjectVersion version, List<Tag> tags, @Nullable Author author) {
        return update(
                bucket,
                version.key(),
                version.version(),
                author,
                request -> request.setContent(ObjectProtoConverter.message(version.content()))
                        .setTags(TagSet.newBuilder().addAllTags(AttributeProtoConverter.messages(tags))));
    }

    @Override
    public VersionId changeObjectLock(
            BucketId bucket,
            ObjectKey key,
            @Nullable VersionId version,
            ObjectLockChange change,
            @Nullable Author author) {
        return update(bucket, key, version, author, request -> ProtectionProtoConverter.put(request, change));
    }

    @Override
    public void mergeReplica(
            BucketId bucket,
            ObjectVersion stored,
            ObjectAttributes replica,
            boolean bypassGovernance,
            @Nullable Author author) {
        var _ = update(
                bucket,
                stored.key(),
                stored.version(),
                author,
                request -> request.setContent(ObjectProtoConverter.message(stored.content()))
                        .setReplica(AttributeProtoConverter.message(replica))
                        .setBypassGovernance(bypassGovernance));
    }

    @Override
    public VersionId putAcl(BucketId bucket, ObjectVersion version, @Nullable String acl, @Nullable Author author) {
        return update(
                bucket,
                version.key(),
                version.version(),
                author,
                request -> request.setContent(ObjectProtoConverter.message(version.content()))
                        .setAcl(acl == null ? "" : acl));
    }

    private VersionId update(
            BucketId bucket,
            ObjectKey key,
            @Nullable VersionId version,
            @Nullable Author author,
            Consumer<UpdateObjectRequest.Builder> change) {
        var request = UpdateObjectRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(bucket))
                .setKey(key.value());
        ifPresent(version, id -> request.setVersionId(id.value()));
        ifPresent(author, known -> request.setAuthor(known.id()));
        change.accept(request);
        return new VersionId(CatalogueCallExecutor.callOnce(() -> stub.updateObject(request.build()))
                .getVersionId());
    }

    @Override
    public ObjectPartPage parts(BucketId bucket, ObjectKey key, @Nullable VersionId version, int after, int limit) {
        var request = DescribePartsRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(bucket))
                .setKey(key.value())
                .setAfterPartNumber(after)
                .setLimit(limit);
        ifPresent(version, id -> request.setVersionId(id.value()));
        return ObjectProtoConverter.parts(
                CatalogueCallExecutor.callWithRetries(() -> stub.describeParts(request.build())));
    }

    @Override
    public ObjectPage list(ListQuery query) {
        ListObjectsRequest request = ListingProtoConverter.message(query);
        return ListingProtoConverter.page(
                CatalogueCallExecutor.callWithRetries(() -> stub.listObjects(request)), query.limit());
    }

    @Override
    public VersionPage listVersions(VersionQuery query) {
        ListVersionsRequest request = ListingProtoConverter.message(query);
        return ListingProtoConverter.page(CatalogueCallExecutor.callWithRetries(() -> stub.listVersions(request)));
    }
}
