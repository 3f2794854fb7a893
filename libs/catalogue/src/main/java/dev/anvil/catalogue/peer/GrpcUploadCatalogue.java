package dev.anvil.catalogue.peer;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.listing.UploadPage;
import dev.anvil.catalogue.listing.UploadQuery;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.PartPage;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.catalogue.multipart.UploadCompletion;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.metadata.v1.AbortUploadRequest;
import dev.anvil.metadata.v1.CommitPartRequest;
import dev.anvil.metadata.v1.CompleteUploadRequest;
import dev.anvil.metadata.v1.CreateUploadRequest;
import dev.anvil.metadata.v1.ListPartsRequest;
import dev.anvil.metadata.v1.ListUploadsRequest;
import dev.anvil.metadata.v1.LookUpUploadRequest;
import dev.anvil.metadata.v1.UploadCatalogueGrpc;
import dev.anvil.metadata.v1.UploadCatalogueGrpc.UploadCatalogueBlockingStub;
import io.grpc.Channel;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** Accesses multipart uploads through the metadata service. */
public final class GrpcUploadCatalogue implements UploadCatalogue {
    /** Longer than the default, because one transaction combines up to ten thousand parts. */
    private static final Duration COMPLETE_DEADLINE = Duration.ofSeconds(60);

    private final UploadCatalogueBlockingStub stub;

    public GrpcUploadCatalogue(Channel channel) {
        this.stub = UploadCatalogueGrpc.newBlockingStub(channel);
    }

    @Override
    public Upload create(NewUpload upload) {
        CreateUploadRequest request = UploadProtoConverter.message(upload);
        return UploadProtoConverter.upload(CatalogueCallExecutor.callOnce(() -> stub.createUpload(request)));
    }

    @Override
    public Upload lookUp(UploadRef upload) {
        LookUpUploadRequest request = LookUpUploadRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(upload.bucket()))
                .setKey(upload.key().value())
                .setUploadId(upload.id().value())
                .build();
        return UploadProtoConverter.upload(CatalogueCallExecutor.callWithRetries(() -> stub.lookUpUpload(request)));
    }

    @Override
    public Instant commitPart(PartCommit commit) {
        CommitPartRequest request = UploadProtoConverter.message(commit);
        // The shard ids make repetitions idempotent.
        return Instant.ofEpochMilli(
                CatalogueCallExecutor.commit(() -> stub.commitPart(request)).getModifiedMillis());
    }

    @Override
    public PartPage listParts(UploadRef upload, int after, int limit) {
        ListPartsRequest request = ListPartsRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(upload.bucket()))
                .setKey(upload.key().value())
                .setUploadId(upload.id().value())
                .setAfter(after)
                .setLimit(limit)
                .build();
        return UploadProtoConverter.page(CatalogueCallExecutor.callWithRetries(() -> stub.listParts(request)));
    }

    @Override
    public UploadPage list(UploadQuery query) {
        ListUploadsRequest request = UploadProtoConverter.message(query);
        return UploadProtoConverter.page(CatalogueCallExecutor.callWithRetries(() -> stub.listUploads(request)));
    }

    @Override
    public CommittedVersion complete(UploadCompletion completion) {
        CompleteUploadRequest request = UploadProtoConverter.message(completion);
        // A repeated completion returns the same answer.
        return ObjectProtoConverter.committed(CatalogueCallExecutor.callWithRetries(
                () -> stub.withDeadlineAfter(COMPLETE_DEADLINE.toMillis(), TimeUnit.MILLISECONDS)
                        .completeUpload(request)));
    }

    @Override
    public void abort(UploadRef upload) {
        AbortUploadRequest request = AbortUploadRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(upload.bucket()))
                .setKey(upload.key().value())
                .setUploadId(upload.id().value())
                .build();
        CatalogueCallExecutor.callOnce(() -> stub.abortUpload(request));
    }
}
