package dev.anvil.gateway.background.replication;

import dev.anvil.runtime.failure.ServiceFailure;
import java.util.Set;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Interprets the errors of other stores. */
final class ReplicationErrorClassifier {
    private static final int FORBIDDEN = 403;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;
    private static final int NOT_IMPLEMENTED = 501;

    /** Errors that concern all versions of a bucket. */
    private static final Set<String> OF_BUCKET = Set.of("NoSuchBucket", "QuotaExceeded", "InvalidBucketState");

    /** A policy may refuse some keys only. Other errors with status 403, such as a wrong secret, concern all keys. */
    private static final String OF_KEY = "AccessDenied";

    private ReplicationErrorClassifier() {}

    /** Returns whether other versions of the bucket would fail as well. */
    static boolean isTargetUnavailable(SdkException error) {
        if (error instanceof S3Exception answer) {
            return (answer.statusCode() >= SERVER_ERROR && answer.statusCode() != NOT_IMPLEMENTED)
                    || (answer.statusCode() == FORBIDDEN && !code(answer).equals(OF_KEY))
                    || answer.statusCode() == TOO_MANY_REQUESTS
                    || OF_BUCKET.contains(code(answer));
        }
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            // The content could not be read here.
            if (cause instanceof ServiceFailure) {
                return false;
            }
        }
        return true;
    }

    static String describe(SdkException error) {
        if (error instanceof S3Exception answer) {
            String message = answer.awsErrorDetails() == null
                    ? null
                    : answer.awsErrorDetails().errorMessage();
            return answer.statusCode() + " " + code(answer) + (message == null ? "" : ": " + message);
        }
        // The message of the SDK only says that the request failed.
        Throwable cause = error.getCause() == null ? error : error.getCause();
        return String.valueOf(cause.getMessage());
    }

    private static String code(S3Exception answer) {
        String code = answer.awsErrorDetails() == null
                ? null
                : answer.awsErrorDetails().errorCode();
        return code == null ? "" : code;
    }
}
