package dev.anvil.metadata.rpc;

import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.stub.StreamObserver;

/** Completes calls that have one response. Spring gRPC's exception handlers turn their failures into a status. */
final class UnaryCalls {
    private UnaryCalls() {}

    interface Work<T> {
        T run() throws InterruptedException;
    }

    static <T> void respond(StreamObserver<T> observer, Work<T> work) {
        try {
            observer.onNext(work.run());
            observer.onCompleted();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ServiceFailure.unavailable("the service is stopping: use another replica", e);
        }
    }
}
