package dev.anvil.gateway.grpc;

import dev.anvil.api.v1.ObjectMetadata;
import dev.anvil.api.v1.PutObjectRequest;
import dev.anvil.api.v1.PutObjectResponse;
import dev.anvil.gateway.admission.RequestAdmission;
import dev.anvil.runtime.request.RequestIdContext;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;

/**
 * An upload: metadata followed by chunks. A separate thread reads the messages, because gRPC's thread must not block.
 * The first message is requested after admission, because each may have several MiB.
 */
final class UploadStream implements StreamObserver<PutObjectRequest> {
    private final ObjectUpload upload;
    private final RequestAdmission admission;
    private final ApiCaller caller = ApiCaller.current();
    private final GrpcUploadInputStream chunks;

    UploadStream(
            ServerCallStreamObserver<PutObjectResponse> observer, ObjectUpload upload, RequestAdmission admission) {
        this.upload = upload;
        this.admission = admission;
        this.chunks = new GrpcUploadInputStream(() -> observer.request(1), admission::transfer);
        UploadRateTracer.reportTo(chunks.transfer());
        observer.disableAutoRequest();
        observer.setOnCancelHandler(() -> chunks.fail("the client cancelled the call"));
        Runnable work = () -> GrpcResponses.respond(observer, this::put);
        Thread.ofVirtual().name("upload").start(Context.current().wrap(RequestIdContext.propagate(work)));
    }

    private PutObjectResponse put() throws IOException {
        try (RequestAdmission.Place _ =
                admission.enter(caller.app().id(), chunks.transfer(), RequestAdmission.GRPC_UPLOAD)) {
            ObjectMetadata metadata = chunks.begin();
            return upload.put(caller, metadata, chunks);
        }
    }

    @Override
    public void onNext(PutObjectRequest message) {
        chunks.add(message);
    }

    @Override
    public void onError(Throwable failure) {
        chunks.fail("the client cancelled the upload");
    }

    @Override
    public void onCompleted() {
        chunks.end();
    }
}
