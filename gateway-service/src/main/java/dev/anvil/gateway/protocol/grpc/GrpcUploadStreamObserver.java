package dev.anvil.gateway.protocol.grpc;

import dev.anvil.api.v1.ObjectMetadata;
import dev.anvil.api.v1.PutObjectRequest;
import dev.anvil.api.v1.PutObjectResponse;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.ClientIdentity;
import dev.anvil.gateway.security.admission.Demand;
import dev.anvil.runtime.request.RequestIdContext;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;

/**
 * An upload: metadata followed by chunks. A separate thread reads the messages, because gRPC's thread must not block.
 * The first message is requested after admission, because each may have several MiB.
 */
final class GrpcUploadStreamObserver implements StreamObserver<PutObjectRequest> {
    /** Stores the chunks. Runs in the context of the call. */
    interface Receiver {
        PutObjectResponse put(ObjectMetadata metadata, InputStream chunks) throws IOException;
    }

    private final Receiver upload;
    private final Admission admission;
    private final ApiCaller caller = ApiCaller.current();
    private final GrpcUploadInputStream chunks;

    GrpcUploadStreamObserver(
            ServerCallStreamObserver<PutObjectResponse> observer, Receiver upload, Admission admission) {
        this.upload = upload;
        this.admission = admission;
        this.chunks = new GrpcUploadInputStream(() -> observer.request(1), admission::transfer);
        SlowUploadStreamTracer.reportTo(chunks.transfer());
        observer.disableAutoRequest();
        observer.setOnCancelHandler(() -> chunks.fail("the client cancelled the call"));
        Runnable work = () -> GrpcResponses.respond(observer, this::put);
        Thread.ofVirtual().name("upload").start(Context.current().wrap(RequestIdContext.propagate(work)));
    }

    private PutObjectResponse put() throws IOException {
        try (Admission.Permit _ =
                admission.enter(ClientIdentity.of(caller.user().id()), Demand.GRPC_UPLOAD, chunks.transfer())) {
            ObjectMetadata metadata = chunks.begin();
            return upload.put(metadata, chunks);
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
