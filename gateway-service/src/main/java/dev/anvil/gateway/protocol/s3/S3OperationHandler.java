package dev.anvil.gateway.protocol.s3;

import java.io.IOException;

/**
 * An operation and the function that serves it. Failures are thrown as S3ErrorException or ServiceFailure; handlers do
 * not write error responses.
 */
public record S3OperationHandler(S3Operation operation, RequestFunction<S3Request> function) {
    /** Serves requests for one type of resource. */
    @FunctionalInterface
    public interface RequestFunction<R extends S3Request> {
        S3Response handle(R request) throws IOException;
    }

    /** Serves an operation on the account. */
    public static S3OperationHandler onAccount(S3Operation operation, RequestFunction<S3Request.OfAccount> function) {
        requireLevel(operation, ResourceLevel.ACCOUNT);
        return new S3OperationHandler(operation, request -> function.handle((S3Request.OfAccount) request));
    }

    /** Serves an operation on a bucket that may not exist. */
    public static S3OperationHandler onNewBucket(
            S3Operation operation, RequestFunction<S3Request.OfNewBucket> function) {
        requireLevel(operation, ResourceLevel.NEW_BUCKET);
        return new S3OperationHandler(operation, request -> function.handle((S3Request.OfNewBucket) request));
    }

    /** Serves an operation on an existing bucket. */
    public static S3OperationHandler onBucket(S3Operation operation, RequestFunction<S3Request.OfBucket> function) {
        requireLevel(operation, ResourceLevel.BUCKET);
        return new S3OperationHandler(operation, request -> function.handle((S3Request.OfBucket) request));
    }

    /** Serves an operation on an object. */
    public static S3OperationHandler onObject(S3Operation operation, RequestFunction<S3Request.OfObject> function) {
        requireLevel(operation, ResourceLevel.OBJECT);
        return new S3OperationHandler(operation, request -> function.handle((S3Request.OfObject) request));
    }

    public S3Response handle(S3Request request) throws IOException {
        return function.handle(request);
    }

    private static void requireLevel(S3Operation operation, ResourceLevel level) {
        if (operation.level() != level) {
            throw new IllegalStateException(
                    operation + " has the level " + operation.level() + ", but its handler expects " + level);
        }
    }
}
