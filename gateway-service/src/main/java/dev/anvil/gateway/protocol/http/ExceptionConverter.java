package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.protocol.http.server.ClientDisconnectedException;
import dev.anvil.gateway.protocol.http.server.MalformedBodyException;
import dev.anvil.gateway.protocol.s3.ServiceFailureConverter;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.EOFException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.util.EnumSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts exceptions to S3 errors. Unexpected exceptions are logged with their stack trace and reported as
 * InternalError without details.
 */
final class ExceptionConverter {
    private static final Logger LOG = LoggerFactory.getLogger(ExceptionConverter.class);

    /** Logged only in the access log. With a stack trace for each, an attacker could fill the log. */
    private static final Set<S3ErrorCode> EXPECTED = EnumSet.of(S3ErrorCode.NOT_IMPLEMENTED, S3ErrorCode.SLOW_DOWN);

    private ExceptionConverter() {}

    /**
     * @param stopping whether the gateway is shutting down; unexpected exceptions are then caused by closing pools and
     * executors, and are reported as retryable
     */
    static S3ErrorException toS3(Throwable failure, String requestId, boolean stopping) {
        S3ErrorException error = translate(failure);
        if (stopping && error.code() == S3ErrorCode.INTERNAL_ERROR) {
            error = new S3ErrorException(
                    S3ErrorCode.SERVICE_UNAVAILABLE, S3ErrorCode.SERVICE_UNAVAILABLE.message(), failure);
        }
        if (error.code().status() >= 500 && !EXPECTED.contains(error.code())) {
            LOG.warn("Request {} failed: {}", requestId, error.text(), failure);
        }
        return error;
    }

    private static S3ErrorException translate(Throwable failure) {
        return translateCause(
                failure instanceof UncheckedIOException e && e.getCause() != null ? e.getCause() : failure);
    }

    private static S3ErrorException translateCause(Throwable failure) {
        return switch (failure) {
            case S3ErrorException error -> error;
            case ServiceFailure serviceFailure -> ServiceFailureConverter.translate(serviceFailure);
            case ClientDisconnectedException e ->
                new S3ErrorException(S3ErrorCode.INCOMPLETE_BODY, S3ErrorCode.INCOMPLETE_BODY.message(), e);
            case MalformedBodyException e ->
                new S3ErrorException(
                        S3ErrorCode.BAD_REQUEST,
                        "The chunks or the trailing headers of the request are malformed or too long.",
                        e);
            case EOFException e -> timedOut(e);
            case SocketTimeoutException e -> timedOut(e);
            default -> new S3ErrorException(S3ErrorCode.INTERNAL_ERROR, S3ErrorCode.INTERNAL_ERROR.message(), failure);
        };
    }

    private static S3ErrorException timedOut(Exception failure) {
        return new S3ErrorException(S3ErrorCode.REQUEST_TIMEOUT, S3ErrorCode.REQUEST_TIMEOUT.message(), failure);
    }
}
