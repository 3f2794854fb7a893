package dev.anvil.standalone.join.rpc;

import com.google.protobuf.ByteString;
import dev.anvil.join.v1.JoinRequest;
import dev.anvil.join.v1.JoinResponse;
import dev.anvil.join.v1.JoinServiceGrpc.JoinServiceImplBase;
import io.grpc.stub.StreamObserver;

/** Receives the requests of new machines. */
public final class JoinGrpcService extends JoinServiceImplBase {
    private final Admission admission;

    /** Returns the encrypted answer to an encrypted request. */
    @FunctionalInterface
    public interface Admission {
        byte[] admit(String invitationId, byte[] request);
    }

    public JoinGrpcService(Admission admission) {
        this.admission = admission;
    }

    @Override
    public void join(JoinRequest request, StreamObserver<JoinResponse> observer) {
        byte[] answer =
                admission.admit(request.getInvitationId(), request.getNode().toByteArray());
        observer.onNext(
                JoinResponse.newBuilder().setAnswer(ByteString.copyFrom(answer)).build());
        observer.onCompleted();
    }
}
