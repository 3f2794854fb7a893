package dev.anvil.gateway.grpc;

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
import dev.anvil.api.v1.ObjectServiceGrpc.ObjectServiceImplBase;
import dev.anvil.api.v1.PutObjectRequest;
import dev.anvil.api.v1.PutObjectResponse;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.DeletionSucceeded;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.ObjectPage;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.catalogue.listing.VersionQuery;
import dev.anvil.gateway.admission.FairRequestMemoryLimiter;
import dev.anvil.gateway.auth.AppPolicyAction;
import dev.anvil.gateway.s3.StaleBucketRetry;
import dev.anvil.gateway.s3.header.PageTokenCodec;
import dev.anvil.gateway.s3.header.VersionParameter;
import dev.anvil.gateway.s3.object.ObjectLookup;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/** The gRPC service for objects. Separate classes implement uploads, downloads and copies. */
final class ObjectGrpcService extends ObjectServiceImplBase {
    private final AuthorizingBucketLookup buckets;
    private final StaleBucketRetry retry;
    private final ObjectCatalogue objects;
    private final ObjectLookup lookup;
    private final GrpcPutObjectHandler upload;
    private final GrpcMultipartUploadHandler multipartUploads;
    private final GrpcCopyObjectHandler copier;
    private final GrpcGetObjectHandler download;
    private final FairRequestMemoryLimiter admission;

    ObjectGrpcService(
            AuthorizingBucketLookup buckets,
            StaleBucketRetry retry,
            ObjectCatalogue objects,
            ObjectLookup lookup,
            GrpcPutObjectHandler upload,
            GrpcMultipartUploadHandler multipartUploads,
            GrpcCopyObjectHandler copier,
            GrpcGetObjectHandler download,
            FairRequestMemoryLimiter admission) {
        this.buckets = buckets;
        this.retry = retry;
        this.objects = objects;
        this.lookup = lookup;
        this.upload = upload;
        this.multipartUploads = multipartUploads;
        this.copier = copier;
        this.download = download;
        this.admission = admission;
    }

    @Override
    public StreamObserver<PutObjectRequest> putObject(StreamObserver<PutObjectResponse> observer) {
        return new GrpcUploadStreamObserver((ServerCallStreamObserver<PutObjectResponse>) observer, upload, admission);
    }

    @Override
    public void getObject(GetObjectRequest request, StreamObserver<GetObjectResponse> observer) {
        new GrpcDownloadSender((ServerCallStreamObserver<GetObjectResponse>) observer, admission)
                .send(request, download);
    }

    @Override
    public void headObject(HeadObjectRequest request, StreamObserver<ObjectInfo> observer) {
        GrpcResponses.respond(observer, () -> {
            AuthorizingBucketLookup.Target target = buckets.authorizeVersion(
                    ApiCaller.current(),
                    AppPolicyAction.OBJECT_READ,
                    request.getBucketName(),
                    request.getObjectKey(),
                    request.hasVersionId());
            ObjectInfo info = ObjectInfoProtoConverter.of(lookup.find(
                    target.bucket(),
                    target.key(),
                    request.hasVersionId() ? VersionParameter.parse(request.getVersionId()) : null,
                    null));
            return info.toBuilder().setRegion(target.bucket().region().value()).build();
        });
    }

    @Override
    public void deleteObject(DeleteObjectRequest request, StreamObserver<DeleteObjectResponse> observer) {
        GrpcResponses.respond(observer, () -> {
            AuthorizingBucketLookup.Target target = buckets.authorizeVersion(
                    ApiCaller.current(),
                    AppPolicyAction.OBJECT_DELETE,
                    request.getBucketName(),
                    request.getObjectKey(),
                    request.hasVersionId());
            DeletionRequest deletion = new DeletionRequest(
                    target.key(),
                    request.hasVersionId() ? VersionParameter.parse(request.getVersionId()) : null,
                    WritePreconditions.onTag(request.hasIfMatch() ? request.getIfMatch() : null, null));
            DeletionSucceeded deleted = retry.call(target.bucket(), bucket -> objects.delete(bucket.id(), deletion));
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
        GrpcResponses.respond(observer, () -> copier.copy(ApiCaller.current(), request));
    }

    @Override
    public void beginUpload(BeginUploadRequest request, StreamObserver<BeginUploadResponse> observer) {
        GrpcResponses.respond(observer, () -> multipartUploads.begin(ApiCaller.current(), request));
    }

    @Override
    public void listParts(ListPartsRequest request, StreamObserver<ListPartsResponse> observer) {
        GrpcResponses.respond(observer, () -> multipartUploads.listParts(ApiCaller.current(), request));
    }

    @Override
    public void completeUpload(CompleteUploadRequest request, StreamObserver<PutObjectResponse> observer) {
        GrpcResponses.respond(observer, () -> multipartUploads.complete(ApiCaller.current(), request));
    }

    @Override
    public void abortUpload(AbortUploadRequest request, StreamObserver<AbortUploadResponse> observer) {
        GrpcResponses.respond(observer, () -> multipartUploads.abort(ApiCaller.current(), request));
    }

    @Override
    public void listObjects(ListObjectsRequest request, StreamObserver<ListObjectsResponse> observer) {
        GrpcResponses.respond(observer, () -> {
            Bucket bucket = buckets.authorizePrefix(
                    ApiCaller.current(), AppPolicyAction.OBJECT_LIST, request.getBucketName(), request.getPrefix());
            int limit = request.getMaxKeys() <= 0
                    ? ObjectCatalogue.MAX_PAGE
                    : Math.min(request.getMaxKeys(), ObjectCatalogue.MAX_PAGE);
            String after = request.getPageToken().isEmpty()
                    ? request.getStartAfter()
                    : PageTokenCodec.decode(request.getPageToken());
            ObjectPage page = retry.call(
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
            VersionPage page = retry.call(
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
}
