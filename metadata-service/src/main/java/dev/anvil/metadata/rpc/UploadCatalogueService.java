package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import com.google.protobuf.ByteString;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.catalogue.peer.ObjectProtoConverter;
import dev.anvil.catalogue.peer.UploadProtoConverter;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.DatabaseSpaceGuard;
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
import dev.anvil.metadata.v1.UploadCatalogueGrpc.UploadCatalogueImplBase;
import io.grpc.stub.StreamObserver;
import org.springframework.grpc.server.service.GrpcService;

/** The gRPC service for multipart uploads. */
@GrpcService
@ConditionalOnRegionalDatabase
final class UploadCatalogueService extends UploadCatalogueImplBase {
    private final MultipartUploadStore uploads;
    private final MultipartUploadCompleter completions;
    private final DatabaseSpaceGuard space;

    UploadCatalogueService(
            MultipartUploadStore uploads, MultipartUploadCompleter completions, DatabaseSpaceGuard space) {
        this.space = space;
        this.uploads = uploads;
        this.completions = completions;
    }

    @Override
    public void createUpload(CreateUploadRequest request, StreamObserver<dev.anvil.metadata.v1.Upload> observer) {
        respond(observer, () -> {
            space.requireForAddition();
            return UploadProtoConverter.message(uploads.create(read(request, UploadProtoConverter::newUpload)));
        });
    }

    @Override
    public void lookUpUpload(LookUpUploadRequest request, StreamObserver<dev.anvil.metadata.v1.Upload> observer) {
        respond(observer, () -> {
            UploadRef upload = reference(request.getBucketId(), request.getKey(), request.getUploadId());
            return UploadProtoConverter.message(uploads.lookUp(upload));
        });
    }

    @Override
    public void commitPart(CommitPartRequest request, StreamObserver<CommitPartResponse> observer) {
        respond(observer, () -> {
            space.requireForAddition();
            return CommitPartResponse.newBuilder()
                    .setModifiedMillis(uploads.commitPart(read(request, UploadProtoConverter::partCommit))
                            .toEpochMilli())
                    .build();
        });
    }

    @Override
    public void listParts(ListPartsRequest request, StreamObserver<ListPartsResponse> observer) {
        respond(observer, () -> {
            UploadRef upload = reference(request.getBucketId(), request.getKey(), request.getUploadId());
            return UploadProtoConverter.message(uploads.parts(upload, request.getAfter(), request.getLimit()));
        });
    }

    @Override
    public void listUploads(ListUploadsRequest request, StreamObserver<ListUploadsResponse> observer) {
        respond(observer, () -> UploadProtoConverter.message(uploads.list(read(request, UploadProtoConverter::query))));
    }

    @Override
    public void completeUpload(CompleteUploadRequest request, StreamObserver<CommitObjectResponse> observer) {
        respond(observer, () -> {
            space.requireForAddition();
            return ObjectProtoConverter.message(completions.complete(read(request, UploadProtoConverter::completion)));
        });
    }

    @Override
    public void abortUpload(AbortUploadRequest request, StreamObserver<AbortUploadResponse> observer) {
        respond(observer, () -> {
            uploads.abort(reference(request.getBucketId(), request.getKey(), request.getUploadId()));
            return AbortUploadResponse.getDefaultInstance();
        });
    }

    private static UploadRef reference(ByteString bucket, String key, String upload) {
        return read(bucket, id -> UploadProtoConverter.reference(id, key, upload));
    }
}
