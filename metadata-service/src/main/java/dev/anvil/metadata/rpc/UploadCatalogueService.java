package dev.anvil.metadata.rpc;

import static dev.anvil.runtime.failure.IllegalArgumentExceptionTranslator.read;

import com.google.protobuf.ByteString;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.catalogue.peer.ObjectProtoConverter;
import dev.anvil.catalogue.peer.UploadProtoConverter;
import dev.anvil.metadata.database.DatabaseSpaceGuard;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.multipart.MultipartUploadCompleter;
import dev.anvil.metadata.multipart.MultipartUploadStore;
import dev.anvil.metadata.v1.AbortUploadRequest;
import dev.anvil.metadata.v1.AbortUploadResponse;
import dev.anvil.metadata.v1.CommitObjectResponse;
import dev.anvil.metadata.v1.CommitPartRequest;
import dev.anvil.metadata.v1.CommitPartResponse;
import dev.anvil.metadata.v1.CompleteUploadRequest;
import dev.anvil.metadata.v1.CreateUploadRequest;
import dev.anvil.metadata.v1.ListPartsRequest;
import dev.anvil.metadata.v1.ListPartsResponse;
import dev.anvil.metadata.v1.ListUploadsRequest;
import dev.anvil.metadata.v1.ListUploadsResponse;
import dev.anvil.metadata.v1.LookUpUploadRequest;
import dev.anvil.metadata.v1.UploadCatalogueGrpc;

/** The gRPC service for multipart uploads. */
@RegionalComponent
final class UploadCatalogueService extends UnaryGrpcService {
    private final MultipartUploadStore uploads;
    private final MultipartUploadCompleter completions;
    private final DatabaseSpaceGuard space;

    UploadCatalogueService(
            MultipartUploadStore uploads, MultipartUploadCompleter completions, DatabaseSpaceGuard space) {
        super(UploadCatalogueGrpc.getServiceDescriptor());
        this.space = space;
        this.uploads = uploads;
        this.completions = completions;
    }

    dev.anvil.metadata.v1.Upload createUpload(CreateUploadRequest request) {
        space.requireForAddition();
        return UploadProtoConverter.message(uploads.create(read(request, UploadProtoConverter::newUpload)));
    }

    dev.anvil.metadata.v1.Upload lookUpUpload(LookUpUploadRequest request) {
        UploadRef upload = reference(request.getBucketId(), request.getKey(), request.getUploadId());
        return UploadProtoConverter.message(uploads.lookUp(upload));
    }

    CommitPartResponse commitPart(CommitPartRequest request) {
        space.requireForAddition();
        return CommitPartResponse.newBuilder()
                .setModifiedMillis(uploads.commitPart(read(request, UploadProtoConverter::partCommit))
                        .toEpochMilli())
                .build();
    }

    ListPartsResponse listParts(ListPartsRequest request) {
        UploadRef upload = reference(request.getBucketId(), request.getKey(), request.getUploadId());
        return UploadProtoConverter.message(uploads.parts(upload, request.getAfter(), request.getLimit()));
    }

    ListUploadsResponse listUploads(ListUploadsRequest request) {
        return UploadProtoConverter.message(uploads.list(read(request, UploadProtoConverter::query)));
    }

    CommitObjectResponse completeUpload(CompleteUploadRequest request) {
        space.requireForAddition();
        return ObjectProtoConverter.message(completions.complete(read(request, UploadProtoConverter::completion)));
    }

    AbortUploadResponse abortUpload(AbortUploadRequest request) {
        uploads.abort(reference(request.getBucketId(), request.getKey(), request.getUploadId()));
        return AbortUploadResponse.getDefaultInstance();
    }

    private static UploadRef reference(ByteString bucket, String key, String upload) {
        return read(bucket, id -> UploadProtoConverter.reference(id, key, upload));
    }
}
