package dev.anvil.gateway.protocol.grpc;

import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.api.v1.AbortUploadRequest;
import dev.anvil.api.v1.AbortUploadResponse;
import dev.anvil.api.v1.BeginUploadRequest;
import dev.anvil.api.v1.BeginUploadResponse;
import dev.anvil.api.v1.CompleteUploadRequest;
import dev.anvil.api.v1.CopyObjectRequest;
import dev.anvil.api.v1.DeleteObjectRequest;
import dev.anvil.api.v1.DeleteObjectResponse;
import dev.anvil.api.v1.GetObjectRequest;
import dev.anvil.api.v1.GetObjectResponse;
import dev.anvil.api.v1.HeadObjectRequest;
import dev.anvil.api.v1.ListObjectVersionsRequest;
import dev.anvil.api.v1.ListObjectVersionsResponse;
import dev.anvil.api.v1.ListObjectsRequest;
import dev.anvil.api.v1.ListObjectsResponse;
import dev.anvil.api.v1.ListPartsRequest;
import dev.anvil.api.v1.ListPartsResponse;
import dev.anvil.api.v1.ObjectInfo;
import dev.anvil.api.v1.ObjectMetadata;
import dev.anvil.api.v1.ObjectServiceGrpc.ObjectServiceImplBase;
import dev.anvil.api.v1.PutObjectRequest;
import dev.anvil.api.v1.PutObjectResponse;
import dev.anvil.api.v1.Range;
import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.DeletionSucceeded;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.ObjectPage;
import dev.anvil.catalogue.listing.UploadId;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.catalogue.listing.VersionQuery;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.PartPage;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.gateway.operation.body.BodyBufferPool;
import dev.anvil.gateway.operation.bucket.StaleBucketRetry;
import dev.anvil.gateway.operation.object.MultipartPut;
import dev.anvil.gateway.operation.object.NewContent;
import dev.anvil.gateway.operation.object.NewObject;
import dev.anvil.gateway.operation.object.ObjectCopy;
import dev.anvil.gateway.operation.object.ObjectDelete;
import dev.anvil.gateway.operation.object.ObjectGet;
import dev.anvil.gateway.operation.object.ObjectPermissions;
import dev.anvil.gateway.operation.object.ObjectPut;
import dev.anvil.gateway.operation.object.Requester;
import dev.anvil.gateway.protocol.s3.header.PageTokenCodec;
import dev.anvil.gateway.protocol.s3.header.VersionParameter;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.ClientIdentity;
import dev.anvil.gateway.security.admission.ListingLimiter;
import dev.anvil.gateway.security.auth.ShortAction;
import dev.anvil.model.ByteRange;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.policy.ConditionContext;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Translates the calls of the gRPC API to the operations on objects. */
final class ObjectGrpcService extends ObjectServiceImplBase {
    private static final int PARTS_PER_PAGE = 1_000;

    private final AuthorizingBucketLookup buckets;
    private final ObjectPut puts;
    private final ObjectGet gets;
    private final ObjectCopy copies;
    private final ObjectDelete deletes;
    private final MultipartPut multipart;
    private final ObjectCatalogue objects;
    private final UploadCatalogue uploads;
    private final StaleBucketRetry retry;
    private final BodyBufferPool buffers;
    private final Admission admission;
    private final ListingLimiter listings;

    ObjectGrpcService(
            AuthorizingBucketLookup buckets,
            ObjectPut puts,
            ObjectGet gets,
            ObjectCopy copies,
            ObjectDelete deletes,
            MultipartPut multipart,
            ObjectCatalogue objects,
            UploadCatalogue uploads,
            StaleBucketRetry retry,
            BodyBufferPool buffers,
            Admission admission,
            ListingLimiter listings) {
        this.buckets = buckets;
        this.puts = puts;
        this.gets = gets;
        this.copies = copies;
        this.deletes = deletes;
        this.multipart = multipart;
        this.objects = objects;
        this.uploads = uploads;
        this.retry = retry;
        this.buffers = buffers;
        this.admission = admission;
        this.listings = listings;
    }

    @Override
    public StreamObserver<PutObjectRequest> putObject(StreamObserver<PutObjectResponse> observer) {
        return new GrpcUploadStreamObserver(
                (ServerCallStreamObserver<PutObjectResponse>) observer, this::put, admission);
    }

    private PutObjectResponse put(ObjectMetadata metadata, InputStream chunks) throws IOException {
        OptionalLong length =
                metadata.hasContentLength() ? OptionalLong.of(metadata.getContentLength()) : OptionalLong.empty();
        NewContent content = NewContent.of(chunks, length, buffers);
        if (metadata.getUploadId().isEmpty()) {
            NewObject object = newObject(
                    metadata.getBucketName(),
                    metadata.getObjectKey(),
                    attributes(metadata.getContentType(), metadata.getUserMetadataMap()));
            return response(puts.put(requester(), object, content).version());
        }
        MultipartPut.Target upload = upload(metadata.getBucketName(), metadata.getObjectKey(), metadata.getUploadId());
        return putPart(requester(), upload, metadata.getPartNumber(), content);
    }

    private PutObjectResponse putPart(Requester requester, MultipartPut.Target upload, int number, NewContent content)
            throws IOException {
        MultipartPut.StoredPart part = multipart.putPart(requester, upload, number, null, content);
        return PutObjectResponse.newBuilder()
                .setEtag(part.content().etag().value())
                .build();
    }

    @Override
    public void getObject(GetObjectRequest request, StreamObserver<GetObjectResponse> observer) {
        GrpcDownloadSender sender =
                new GrpcDownloadSender((ServerCallStreamObserver<GetObjectResponse>) observer, admission);
        sender.start(() -> {
            ObjectGet.Target target = toRead(
                    request.getBucketName(),
                    request.getObjectKey(),
                    version(request.hasVersionId(), request.getVersionId()));
            ObjectVersion version = gets.find(requester(), target, selection(request.getRange()));
            ByteRange range = range(request.getRange(), version.size());
            if (version.attributes().protection().encryption() instanceof Encryption.CustomerKeyCheck) {
                throw new S3ErrorException(
                        S3ErrorCode.INVALID_REQUEST,
                        "the object is encrypted with SSE-C (a key from the client): use the S3 API, because gRPC"
                                + " does not support it");
            }
            ObjectGet.Content content = gets.content(version, null);
            sender.info(ObjectInfoProtoConverter.of(version));
            content.writeTo(sender.bytes(), range);
        });
    }

    /**
     * Returns the requested bytes, for looking up the object before its size is known. The result does not matter for
     * an invalid range, because the request is refused.
     */
    private static ByteSelection selection(Range range) {
        long offset = range.getOffset();
        long length = range.getLength();
        return offset < 0 || length < 0 ? ByteSelection.ALL : ByteSelection.range(offset, length);
    }

    private static ByteRange range(Range range, long size) {
        long offset = range.getOffset();
        long length = range.getLength();
        if (offset < 0 || length < 0 || offset > size || offset == size && size > 0) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.INVALID,
                    "INVALID_RANGE",
                    "the object has " + size + " bytes; the range is invalid: length " + length + " from " + offset);
        }
        return new ByteRange(offset, length == 0 ? size - offset : Math.min(length, size - offset));
    }

    @Override
    public void headObject(HeadObjectRequest request, StreamObserver<ObjectInfo> observer) {
        GrpcResponses.respond(observer, () -> {
            ObjectGet.Target target = toRead(
                    request.getBucketName(),
                    request.getObjectKey(),
                    version(request.hasVersionId(), request.getVersionId()));
            ObjectInfo info = ObjectInfoProtoConverter.of(gets.find(requester(), target, null));
            return info.toBuilder().setRegion(target.bucket().region().value()).build();
        });
    }

    @Override
    public void deleteObject(DeleteObjectRequest request, StreamObserver<DeleteObjectResponse> observer) {
        GrpcResponses.respond(observer, () -> {
            DeletionRequest deletion = new DeletionRequest(
                    read(request.getObjectKey(), ObjectKey::new),
                    version(request.hasVersionId(), request.getVersionId()),
                    WritePreconditions.onTag(request.hasIfMatch() ? request.getIfMatch() : null, null));
            DeletionSucceeded deleted = deletes.delete(requester(), buckets.find(request.getBucketName()), deletion);
            return DeleteObjectResponse.newBuilder()
                    .setVersionId(
                            deleted.version() == null ? "" : deleted.version().value())
                    .setDeleteMarker(deleted.deleteMarker())
                    .setExisted(deleted.existed())
                    .build();
        });
    }

    @Override
    public void copyObject(CopyObjectRequest request, StreamObserver<PutObjectResponse> observer) {
        GrpcResponses.respond(observer, () -> {
            ObjectCopy.Source source = source(
                    request.getSourceBucket(),
                    request.getSourceKey(),
                    version(request.hasSourceVersionId(), request.getSourceVersionId()),
                    request.hasSourceIfMatch() ? request.getSourceIfMatch() : null);
            Requester requester = requester(CopyConditionKeys.ofSource(request));
            if (!request.getUploadId().isEmpty()) {
                return copyPart(requester, source, request);
            }
            long limit = request.getMaxRewrittenBytes() > 0 ? request.getMaxRewrittenBytes() : ObjectPut.MAX_BYTES;
            NewObject target = newObject(request.getBucketName(), request.getObjectKey(), ObjectAttributes.NONE);
            ObjectCopy.Copied copied = copies.copy(requester, source, target, ObjectCopy.Directives.NONE, limit);
            return response(copied.copy().version());
        });
    }

    private PutObjectResponse copyPart(Requester requester, ObjectCopy.Source source, CopyObjectRequest request)
            throws IOException {
        MultipartPut.Target upload = upload(request.getBucketName(), request.getObjectKey(), request.getUploadId());
        ObjectVersion found =
                copies.findSource(requester, source, upload.bucket(), selection(request.getSourceRange()));
        ByteRange range = range(request.getSourceRange(), found.size());
        try (InputStream bytes = gets.content(found, null).open(range)) {
            return putPart(
                    requester,
                    upload,
                    request.getPartNumber(),
                    NewContent.of(bytes, OptionalLong.of(range.length()), buffers));
        }
    }

    private ObjectCopy.Source source(String bucket, String key, @Nullable VersionId version, @Nullable String etag) {
        return new ObjectCopy.Source(toRead(bucket, key, version), null, found -> {
            if (etag != null && !etag.equals(found.etag().value())) {
                throw RefusalReason.PRECONDITION_FAILED.failure("the source of the copy has been overwritten");
            }
        });
    }

    @Override
    public void beginUpload(BeginUploadRequest request, StreamObserver<BeginUploadResponse> observer) {
        GrpcResponses.respond(observer, () -> {
            NewObject object = newObject(
                    request.getBucketName(),
                    request.getObjectKey(),
                    attributes(request.getContentType(), request.getUserMetadataMap()));
            if (!request.getSourceKey().isEmpty()) {
                ObjectCopy.Source source = source(
                        request.getSourceBucket(),
                        request.getSourceKey(),
                        version(request.hasSourceVersionId(), request.getSourceVersionId()),
                        request.hasSourceIfMatch() ? request.getSourceIfMatch() : null);
                object = copies.targetOfParts(requester(), source, object);
            }
            List<Tag> tags = object.attributes().tags();
            Requester requester = requester(CopyConditionKeys.ofUpload(tags));
            if (!tags.isEmpty()) {
                requester.require(ObjectPermissions.WRITE_TAGS, object.bucket(), object.key());
            }
            MultipartPut.Begun upload = multipart.begin(requester, object, NewContent.DEFAULT_CHECKSUM, true);
            return BeginUploadResponse.newBuilder()
                    .setUploadId(upload.id().value())
                    .build();
        });
    }

    @Override
    public void listParts(ListPartsRequest request, StreamObserver<ListPartsResponse> observer) {
        GrpcResponses.respond(observer, () -> {
            MultipartPut.Target upload = upload(request.getBucketName(), request.getObjectKey(), request.getUploadId());
            requester().require(ObjectPermissions.WRITE, upload.bucket(), upload.key());
            PartPage page = retry.call(
                    upload.bucket(),
                    bucket -> uploads.listParts(upload.in(bucket), request.getAfterPartNumber(), PARTS_PER_PAGE));
            ListPartsResponse.Builder response = ListPartsResponse.newBuilder().setMore(page.more());
            page.parts()
                    .forEach(part -> response.addPartsBuilder()
                            .setPartNumber(part.number())
                            .setSize(part.size())
                            .setEtag(part.etag().value()));
            return response.build();
        });
    }

    @Override
    public void completeUpload(CompleteUploadRequest request, StreamObserver<PutObjectResponse> observer) {
        GrpcResponses.respond(observer, () -> {
            MultipartPut.Target upload = upload(request.getBucketName(), request.getObjectKey(), request.getUploadId());
            List<CompletedPart> parts = request.getPartsList().stream()
                    .map(part -> new CompletedPart(part.getPartNumber(), new ETag(part.getEtag()), List.of()))
                    .toList();
            return response(multipart.complete(requester(), upload, new MultipartPut.Completion(parts)));
        });
    }

    @Override
    public void abortUpload(AbortUploadRequest request, StreamObserver<AbortUploadResponse> observer) {
        GrpcResponses.respond(observer, () -> {
            MultipartPut.Target upload = upload(request.getBucketName(), request.getObjectKey(), request.getUploadId());
            requester().require(ObjectPermissions.WRITE, upload.bucket(), upload.key());
            return retry.call(upload.bucket(), bucket -> {
                uploads.abort(upload.in(bucket));
                return AbortUploadResponse.getDefaultInstance();
            });
        });
    }

    @Override
    public void listObjects(ListObjectsRequest request, StreamObserver<ListObjectsResponse> observer) {
        GrpcResponses.respond(observer, () -> {
            Bucket bucket = buckets.authorizePrefix(
                    ApiCaller.current(), ShortAction.OBJECT_LIST, request.getBucketName(), request.getPrefix());
            int limit = request.getMaxKeys() <= 0
                    ? ObjectCatalogue.MAX_PAGE
                    : Math.min(request.getMaxKeys(), ObjectCatalogue.MAX_PAGE);
            String after = request.getPageToken().isEmpty()
                    ? request.getStartAfter()
                    : PageTokenCodec.decode(request.getPageToken());
            ObjectPage page = list(
                    bucket,
                    current -> objects.list(
                            new ListQuery(current.id(), request.getPrefix(), request.getDelimiter(), after, limit)));
            return ObjectInfoProtoConverter.of(page);
        });
    }

    @Override
    public void listObjectVersions(
            ListObjectVersionsRequest request, StreamObserver<ListObjectVersionsResponse> observer) {
        GrpcResponses.respond(observer, () -> {
            Bucket bucket =
                    buckets.authorizeVersions(ApiCaller.current(), request.getBucketName(), request.getPrefix());
            if (!request.getVersionMarker().isEmpty()) {
                VersionParameter.parse(request.getVersionMarker());
            }
            VersionPage page = list(
                    bucket,
                    current -> objects.listVersions(new VersionQuery(
                            current.id(),
                            request.getPrefix(),
                            request.getDelimiter(),
                            request.getKeyMarker(),
                            request.getVersionMarker(),
                            ObjectCatalogue.MAX_PAGE)));
            return ObjectInfoProtoConverter.of(page);
        });
    }

    private <T> T list(Bucket bucket, Function<Bucket, T> page) {
        return listings.run(ClientIdentity.of(ApiCaller.current().user().id()), () -> retry.call(bucket, page));
    }

    private Requester requester() {
        return buckets.requester(ApiCaller.current());
    }

    private Requester requester(ConditionContext ofMessage) {
        return buckets.requester(ApiCaller.current().with(ofMessage));
    }

    private NewObject newObject(String bucket, String key, ObjectAttributes attributes) {
        return new NewObject(buckets.find(bucket), read(key, ObjectKey::new), attributes);
    }

    private ObjectGet.Target toRead(String bucket, String key, @Nullable VersionId version) {
        ObjectKey parsed = read(key, ObjectKey::new);
        return new ObjectGet.Target(buckets.findToRead(ApiCaller.current(), bucket, parsed), parsed, version);
    }

    private MultipartPut.Target upload(String bucket, String key, String id) {
        return new MultipartPut.Target(buckets.find(bucket), read(key, ObjectKey::new), read(id, UploadId::new));
    }

    private static @Nullable VersionId version(boolean isSet, String id) {
        return isSet ? VersionParameter.parse(id) : null;
    }

    private static ObjectAttributes attributes(String contentType, Map<String, String> metadata) {
        Map<String, String> userMetadata = metadata.entrySet().stream()
                .collect(Collectors.toMap(entry -> entry.getKey().toLowerCase(Locale.ROOT), Map.Entry::getValue));
        return ObjectAttributes.of(
                contentType.isEmpty() ? Map.of() : Map.of(StoredHttpHeader.CONTENT_TYPE, contentType),
                userMetadata,
                List.of());
    }

    private static PutObjectResponse response(CommittedVersion committed) {
        return PutObjectResponse.newBuilder()
                .setEtag(committed.etag().value())
                .setVersionId(committed.version().value())
                .build();
    }
}
