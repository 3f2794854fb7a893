package dev.anvil.gateway.protocol.s3;

import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import org.springframework.util.StringUtils;

/** Converts failures of other services to S3 errors. */
public final class ServiceFailureConverter {
    private ServiceFailureConverter() {}

    public static S3ErrorException translate(ServiceFailure failure) {
        S3ErrorCode code = codeOf(failure.refusal(), failure.kind());
        return switch (code) {
            case INVALID_ARGUMENT, INVALID_REQUEST, INVALID_BUCKET_STATE, QUOTA_EXCEEDED, CURSOR_EXPIRED ->
                new S3ErrorException(code, failure.message(), failure);
            case SERVICE_UNAVAILABLE -> new S3ErrorException(code, unavailable(failure), failure);
            // The messages of other failures are for operators and may contain internal names.
            default -> new S3ErrorException(code, code.message(), failure);
        };
    }

    private static String unavailable(ServiceFailure failure) {
        return switch (failure.refusal()) {
            case TOO_FEW_SHARDS -> "Too few drives of this object are readable. Please try again later.";
            case TOO_FEW_DRIVES, NO_DRIVES -> "Too few drives are available for the object. Please try again later.";
            case CATALOGUE_AWAY, WRONG_CATALOGUE -> "The metadata service is unavailable. Please try again later.";
            case NO_PRIMARY, VAULT_AWAY, VAULT_REFUSED ->
                StringUtils.capitalize(failure.message()) + ". Please try again later.";
            default -> S3ErrorCode.SERVICE_UNAVAILABLE.message();
        };
    }

    public static S3ErrorCode codeOf(RefusalReason refusal) {
        return codeOf(refusal, refusal.kind());
    }

    /** Has no default case, so that a new refusal does not compile without an error code. */
    private static S3ErrorCode codeOf(RefusalReason refusal, ServiceFailure.Kind kind) {
        return switch (refusal) {
            case NO_SUCH_BUCKET -> S3ErrorCode.NO_SUCH_BUCKET;
            case NO_SUCH_KEY -> S3ErrorCode.NO_SUCH_KEY;
            case NO_SUCH_VERSION -> S3ErrorCode.NO_SUCH_VERSION;
            case NO_SUCH_UPLOAD -> S3ErrorCode.NO_SUCH_UPLOAD;
            case INVALID_PART -> S3ErrorCode.INVALID_PART;
            case INVALID_PART_ORDER -> S3ErrorCode.INVALID_PART_ORDER;
            case PART_TOO_SMALL -> S3ErrorCode.ENTITY_TOO_SMALL;
            case PRECONDITION_FAILED -> S3ErrorCode.PRECONDITION_FAILED;
            case NOT_MODIFIED -> S3ErrorCode.NOT_MODIFIED;
            case BUCKET_NOT_EMPTY -> S3ErrorCode.BUCKET_NOT_EMPTY;
            case INVALID_BUCKET_STATE, ENCRYPTION_REFUSED -> S3ErrorCode.INVALID_BUCKET_STATE;
            case BUCKET_EXISTS -> S3ErrorCode.BUCKET_ALREADY_EXISTS;
            case BUCKET_ALREADY_OWNED -> S3ErrorCode.BUCKET_ALREADY_OWNED_BY_YOU;
            case METHOD_NOT_ALLOWED -> S3ErrorCode.METHOD_NOT_ALLOWED;
            case ENTITY_TOO_LARGE -> S3ErrorCode.ENTITY_TOO_LARGE;
            case INVALID_CHECKSUM -> S3ErrorCode.BAD_DIGEST;
            case INVALID_REQUEST, WRONG_SIZE -> S3ErrorCode.INVALID_REQUEST;
            // SDKs repeat the request after a pause.
            case CONFLICT -> S3ErrorCode.SLOW_DOWN;
            case TOO_MANY_BUCKETS -> S3ErrorCode.TOO_MANY_BUCKETS;
            case QUOTA_EXCEEDED -> S3ErrorCode.QUOTA_EXCEEDED;
            case ACCESS_DENIED, OBJECT_LOCKED -> S3ErrorCode.ACCESS_DENIED;

            case INVALID_ARGUMENT, BORN_IN_FUTURE -> S3ErrorCode.INVALID_ARGUMENT;
            case CURSOR_EXPIRED -> S3ErrorCode.CURSOR_EXPIRED;
            case STORAGE_FULL -> S3ErrorCode.INSUFFICIENT_STORAGE;
            case OBJECT_LOST -> S3ErrorCode.OBJECT_LOST;
            // The upload took so long that its shards are too old. A new upload succeeds.
            case SHARD_TOO_OLD -> S3ErrorCode.REQUEST_TIMEOUT;
            case NOT_FOUND,
                    ALREADY_EXISTS,
                    LIMIT_EXCEEDED,
                    TENANT_NOT_EMPTY,
                    REGION_NOT_EMPTY,
                    LAST_ADMIN,
                    SWEEP_HALTED,
                    EPOCH_WENT_BACK,
                    CATALOGUE_AWAY,
                    NO_PRIMARY,
                    WRONG_CATALOGUE,
                    VAULT_AWAY,
                    VAULT_REFUSED,
                    TOO_FEW_SHARDS,
                    TOO_FEW_DRIVES,
                    NO_DRIVES,
                    OTHER -> codeOf(kind);
        };
    }

    private static S3ErrorCode codeOf(ServiceFailure.Kind kind) {
        return switch (kind) {
            case UNAVAILABLE -> S3ErrorCode.SERVICE_UNAVAILABLE;
            // SDKs repeat the request after a pause.
            case EXHAUSTED, CONFLICT -> S3ErrorCode.SLOW_DOWN;
            case PRECONDITION -> S3ErrorCode.PRECONDITION_FAILED;
            case INVALID -> S3ErrorCode.INVALID_REQUEST;
            case DENIED -> S3ErrorCode.ACCESS_DENIED;
            case LOST -> S3ErrorCode.OBJECT_LOST;
            // Between services these are bugs.
            case NOT_FOUND, UNAUTHENTICATED, INTERNAL -> S3ErrorCode.INTERNAL_ERROR;
        };
    }
}
