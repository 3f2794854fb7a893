package dev.anvil.standalone.rotation.rpc;

import dev.anvil.model.FailureMessage;
import dev.anvil.rotation.v1.RefreshAdminKeyRequest;
import dev.anvil.rotation.v1.RotationServiceGrpc;
import dev.anvil.rotation.v1.SecretDescription;
import dev.anvil.rotation.v1.SecretRequest;
import dev.anvil.rotation.v1.SecretResponse;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.standalone.setting.SecretKind;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.stream.Stream;

/** Takes the steps of a rotation on this node. */
public final class RotationGrpcService extends RotationServiceGrpc.RotationServiceImplBase {
    private interface Action {
        void run(SecretHolder node) throws IOException, InterruptedException;
    }

    private volatile Optional<SecretHolder> holder = Optional.empty();

    public void serve(SecretHolder node) {
        holder = Optional.of(node);
    }

    @Override
    public void describeSecret(SecretRequest request, StreamObserver<SecretDescription> response) {
        run(node -> {
            SecretHolder.Description found = node.describe(kindOf(request));
            response.onNext(SecretDescription.newBuilder()
                    .setNodeId(found.nodeId())
                    .setCurrent(found.current())
                    .setRotating(found.rotating())
                    .setStored(found.stored())
                    .build());
        });
        response.onCompleted();
    }

    @Override
    public void addSecret(SecretRequest request, StreamObserver<SecretResponse> response) {
        change(response, node -> node.add(kindOf(request), request.getFrom(), request.getValue()));
    }

    @Override
    public void useSecret(SecretRequest request, StreamObserver<SecretResponse> response) {
        change(response, node -> node.use(kindOf(request), request.getFrom(), request.getTo()));
    }

    @Override
    public void finishRotation(SecretRequest request, StreamObserver<SecretResponse> response) {
        change(response, node -> node.finish(kindOf(request), request.getTo()));
    }

    @Override
    public void refreshAdminKey(RefreshAdminKeyRequest request, StreamObserver<SecretResponse> response) {
        change(response, SecretHolder::refreshAdminKey);
    }

    private static SecretKind kindOf(SecretRequest request) {
        return Stream.of(SecretKind.values())
                .filter(kind -> kind.name().equals(request.getKind()))
                .findFirst()
                .orElseThrow(() -> ServiceFailure.invalid("this version of Anvil does not know the secret"));
    }

    private void change(StreamObserver<SecretResponse> response, Action action) {
        run(action);
        response.onNext(SecretResponse.getDefaultInstance());
        response.onCompleted();
    }

    private void run(Action action) {
        try {
            action.run(holder.orElseThrow(() -> new IOException("the node is starting")));
        } catch (IOException | UncheckedIOException e) {
            throw ServiceFailure.unavailable(FailureMessage.of(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ServiceFailure.unavailable("the node is stopping", e);
        }
    }
}
