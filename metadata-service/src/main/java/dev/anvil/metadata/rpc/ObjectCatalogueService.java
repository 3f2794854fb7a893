package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.catalogue.ObjectPartPage;
import dev.anvil.catalogue.VersionFingerprint;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.PageLimit;
import dev.anvil.catalogue.peer.AttributeProtoConverter;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.catalogue.peer.ListingProtoConverter;
import dev.anvil.catalogue.peer.ObjectProtoConverter;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.catalogue.peer.ProtectionProtoConverter;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.DatabaseSpaceGuard;
import dev.anvil.metadata.listing.ObjectLister;
import dev.anvil.metadata.object.ObjectPartLister;
import dev.anvil.metadata.object.ObjectVersionCommitter;
import dev.anvil.metadata.object.ObjectVersionDeleter;
import dev.anvil.metadata.object.ObjectVersionFinder;
import dev.anvil.metadata.object.ObjectVersionUpdater;
import dev.anvil.metadata.v1.CommitObjectRequest;
import dev.anvil.metadata.v1.CommitObjectResponse;
import dev.anvil.metadata.v1.CopyObjectRequest;
import dev.anvil.metadata.v1.DeleteObjectRequest;
import dev.anvil.metadata.v1.DeleteObjectResponse;
import dev.anvil.metadata.v1.DeleteObjectsRequest;
import dev.anvil.metadata.v1.DeleteObjectsResponse;
import dev.anvil.metadata.v1.DescribePartsRequest;
import dev.anvil.metadata.v1.DescribePartsResponse;
import dev.anvil.metadata.v1.ListObjectsRequest;
import dev.anvil.metadata.v1.ListObjectsResponse;
import dev.anvil.metadata.v1.ListVersionsRequest;
import dev.anvil.metadata.v1.ListVersionsResponse;
import dev.anvil.metadata.v1.LookUpObjectRequest;
import dev.anvil.metadata.v1.ObjectCatalogueGrpc.ObjectCatalogueImplBase;
import dev.anvil.metadata.v1.ObjectVersion;
import dev.anvil.metadata.v1.UpdateObjectRequest;
import dev.anvil.metadata.v1.UpdateObjectResponse;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.grpc.server.service.GrpcService;

/** The gRPC service for objects of the region. */
@GrpcService
@ConditionalOnRegionalDatabase
final class ObjectCatalogueService extends ObjectCatalogueImplBase {
    private final ObjectVersionCommitter commits;
    private final ObjectVersionFinder finder;
    private final ObjectVersionDeleter deletions;
    private final ObjectVersionUpdater updates;
    private final ObjectPartLister parts;
    private final ObjectLister listings;
    private final DatabaseSpaceGuard space;

    ObjectCatalogueService(
            ObjectVersionCommitter commits,
            ObjectVersionFinder finder,
            ObjectVersionDeleter deletions,
            ObjectVersionUpdater updates,
            ObjectPartLister parts,
            ObjectLister listings,
            DatabaseSpaceGuard space) {
        this.commits = commits;
        this.finder = finder;
        this.deletions = deletions;
        this.updates = updates;
        this.parts = parts;
        this.listings = listings;
        this.space = space;
    }

    @Override
    public void commitObject(CommitObjectRequest request, StreamObserver<CommitObjectResponse> observer) {
        respond(observer, () -> {
            space.requireForAddition();
            return ObjectProtoConverter.message(commits.commit(read(request, ObjectProtoConverter::commit)));
        });
    }

    @Override
    public void lookUpObject(LookUpObjectRequest request, StreamObserver<ObjectVersion> observer) {
        respond(
                observer,
                () -> ObjectProtoConverter.message(finder.lookUp(
                        read(request.getBucketId(), IdBytesConverter::bucketToRead),
                        read(request.getKey(), ObjectKey::new),
                        request.hasVersionId() ? read(request.getVersionId(), VersionId::new) : null,
                        request.hasBytes() ? read(request.getBytes(), ObjectProtoConverter::selection) : null)));
    }

    @Override
    public void deleteObject(DeleteObjectRequest request, StreamObserver<DeleteObjectResponse> observer) {
        respond(
                observer,
                () -> ObjectProtoConverter.message(deletions.delete(
                        read(request.getBucketId(), IdBytesConverter::bucket),
                        read(request, ObjectProtoConverter::deletion))));
    }

    @Override
    public void deleteObjects(DeleteObjectsRequest request, StreamObserver<DeleteObjectsResponse> observer) {
        respond(observer, () -> {
            PageLimit.require(request.getDeletionsCount());
            DeleteObjectsResponse.Builder response = DeleteObjectsResponse.newBuilder();
            deletions
                    .deleteAll(
                            read(request.getBucketId(), IdBytesConverter::bucket),
                            request.getDeletionsList().stream()
                                    .map(deletion -> read(deletion, ObjectProtoConverter::deletion))
                                    .toList())
                    .forEach(result -> response.addResults(ObjectProtoConverter.message(result)));
            return response.build();
        });
    }

    @Override
    public void copyObject(CopyObjectRequest request, StreamObserver<CommitObjectResponse> observer) {
        respond(observer, () -> {
            space.requireForAddition();
            return ObjectProtoConverter.message(commits.copy(read(request, ObjectProtoConverter::copy)));
        });
    }

    @Override
    public void updateObject(UpdateObjectRequest request, StreamObserver<UpdateObjectResponse> observer) {
        respond(observer, () -> {
            space.requireForAddition();
            boolean changesLock = request.hasRetention() || request.hasLegalHold();
            if (Stream.of(changesLock, request.hasTags(), request.hasAcl(), request.hasReplica())
                            .filter(present -> present)
                            .count()
                    != 1) {
                throw ServiceFailure.invalid(
                        "an update must change the tags, the access control list, or the object lock of the version");
            }
            BucketId bucket = read(request.getBucketId(), IdBytesConverter::bucket);
            ObjectKey key = read(request.getKey(), ObjectKey::new);
            VersionId version = request.hasVersionId() ? read(request.getVersionId(), VersionId::new) : null;
            VersionFingerprint content =
                    request.hasContent() ? read(request.getContent(), ObjectProtoConverter::content) : null;
            Author author = HistoryArguments.author(request.getAuthor());
            VersionId changed;
            if (request.hasReplica()) {
                changed = updates.mergeReplica(
                        bucket,
                        key,
                        version,
                        content,
                        read(request.getReplica(), AttributeProtoConverter::attributes),
                        request.getBypassGovernance(),
                        author);
            } else if (changesLock) {
                changed = updates.putLock(
                        bucket, key, version, read(request, ProtectionProtoConverter::objectLockChange), author);
            } else if (request.hasAcl()) {
                String acl = PostgresTextValidator.of("the access control list", request.getAcl());
                changed = updates.putAcl(bucket, key, version, content, acl, author);
            } else {
                List<Tag> tags = read(request.getTags().getTagsList(), AttributeProtoConverter::tags);
                changed = updates.putTags(bucket, key, version, content, tags, author);
            }
            return UpdateObjectResponse.newBuilder()
                    .setVersionId(changed.value())
                    .build();
        });
    }

    @Override
    public void describeParts(DescribePartsRequest request, StreamObserver<DescribePartsResponse> observer) {
        respond(observer, () -> {
            PageLimit.require(request.getLimit());
            ObjectPartPage page = parts.list(
                    read(request.getBucketId(), IdBytesConverter::bucketToRead),
                    read(request.getKey(), ObjectKey::new),
                    request.hasVersionId() ? read(request.getVersionId(), VersionId::new) : null,
                    request.getAfterPartNumber(),
                    request.getLimit());
            return ObjectProtoConverter.message(page);
        });
    }

    @Override
    public void listObjects(ListObjectsRequest request, StreamObserver<ListObjectsResponse> observer) {
        respond(observer, () -> {
            ListQuery query = read(request, ListingProtoConverter::query);
            Optional<byte[]> packed = request.getAcceptsPacked() ? listings.packedObjects(query) : Optional.empty();
            return packed.map(ListingProtoConverter::message)
                    .orElseGet(() -> ListingProtoConverter.message(listings.objects(query)));
        });
    }

    @Override
    public void listVersions(ListVersionsRequest request, StreamObserver<ListVersionsResponse> observer) {
        respond(
                observer,
                () -> ListingProtoConverter.message(listings.versions(read(request, ListingProtoConverter::query))));
    }
}
