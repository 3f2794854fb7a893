package dev.anvil.gateway.protocol.grpc;

import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.failure.ServiceFailure.Kind;
import dev.anvil.s3.error.S3ErrorException;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Completes calls with a response or a status. */
public final class GrpcResponses {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcResponses.class);

    private GrpcResponses() {}

    public static <T> void respond(StreamObserver<T> observer, Callable<T> work) {
        T response;
        try {
            response = work.call();
        } catch (Throwable e) {
            // Includes Errors, otherwise the client would wait forever.
            observer.onError(toStatus(e));
            return;
        }
        observer.onNext(response);
        observer.onCompleted();
    }

    static StatusException toStatus(Throwable failure) {
        if (failure instanceof ServiceFailure serviceFailure
                && serviceFailure.kind() == Kind.UNAVAILABLE
                && serviceFailure.getCause() != null) {
            LOG.warn("gRPC call failed: {}", serviceFailure.message(), serviceFailure);
        }
        return GrpcStatusConverter.toStatus(failure instanceof S3ErrorException error ? translate(error) : failure);
    }

    /** Code that is shared with S3 throws S3 errors. */
    private static ServiceFailure translate(S3ErrorException error) {
        Kind kind = switch (error.code().status()) {
            case 403 -> Kind.DENIED;
            case 404 -> Kind.NOT_FOUND;
            case 409 -> Kind.CONFLICT;
            case 412 -> Kind.PRECONDITION;
            case 503 -> Kind.UNAVAILABLE;
            default -> error.code().status() < 500 ? Kind.INVALID : Kind.INTERNAL;
        };
        return new ServiceFailure(kind, error.code().name(), error.text(), error);
    }
}
