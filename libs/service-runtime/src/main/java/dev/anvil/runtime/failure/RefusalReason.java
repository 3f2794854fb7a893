package dev.anvil.runtime.failure;

import dev.anvil.runtime.failure.ServiceFailure.Kind;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The reasons for which a request is rejected. The same names are used as outcomes of SQL functions and in the trailers
 * of gRPC responses, and the gateway maps each to an S3 error code.
 */
public enum RefusalReason {
    NO_SUCH_BUCKET(Kind.NOT_FOUND, "the bucket does not exist or was deleted"),
    NO_SUCH_KEY(Kind.NOT_FOUND, "the key does not exist"),
    NO_SUCH_VERSION(Kind.NOT_FOUND, "the object does not have this version"),
    NO_SUCH_UPLOAD(Kind.NOT_FOUND, "the upload does not exist; it may have been completed or aborted"),
    METHOD_NOT_ALLOWED(Kind.INVALID, "this version is a delete marker"),
    PRECONDITION_FAILED(Kind.PRECONDITION, "a precondition of the request failed"),
    NOT_MODIFIED(Kind.PRECONDITION, "the object was not modified"),
    SHARD_TOO_OLD(Kind.PRECONDITION, "the commit came too long after the upload of the data: upload it again"),
    BORN_IN_FUTURE(
            Kind.INVALID,
            "an id was created by a clock that is more than 15 minutes ahead of the database's clock: synchronize the"
                    + " clocks"),
    CONFLICT(Kind.CONFLICT, "the object was changed by another request: try again"),
    INVALID_PART(Kind.INVALID, "a part was not uploaded, or has a different entity tag or checksum"),
    INVALID_PART_ORDER(Kind.INVALID, "the parts are not in ascending order"),
    PART_TOO_SMALL(Kind.INVALID, "a part other than the last is smaller than 5 MiB"),
    INVALID_CHECKSUM(Kind.INVALID, "the checksum of the object does not match"),
    WRONG_SIZE(Kind.INVALID, "the size of the object does not match its parts"),
    ENTITY_TOO_LARGE(Kind.INVALID, "the object is too large"),
    INVALID_REQUEST(Kind.INVALID, "the request is invalid"),
    INVALID_ARGUMENT(Kind.INVALID, "the request conflicts with the stored data"),
    OBJECT_LOCKED(Kind.DENIED, "the version is protected by retention or a legal hold"),
    ACCESS_DENIED(Kind.DENIED, "the user has no permission for this action"),
    SWEEP_HALTED(
            Kind.PRECONDITION,
            "the catalogue was restored from a backup and may not contain all shards; no shards are deleted until"
                    + " `anvil admin sweep resume`"),
    EPOCH_WENT_BACK(Kind.PRECONDITION, "the drive has recorded a later epoch of this catalogue"),
    CURSOR_EXPIRED(Kind.INVALID, "the change feed does not continue from this cursor"),

    BUCKET_EXISTS(Kind.CONFLICT, "the bucket name is used by another tenant"),
    BUCKET_ALREADY_OWNED(Kind.CONFLICT, "the tenant already owns this bucket"),
    BUCKET_NOT_EMPTY(Kind.PRECONDITION, "the bucket is not empty"),
    INVALID_BUCKET_STATE(Kind.PRECONDITION, "the settings of the bucket do not allow this"),
    ENCRYPTION_REFUSED(Kind.PRECONDITION, "the bucket does not allow the encryption that the objects have"),
    TOO_MANY_BUCKETS(Kind.EXHAUSTED, "the tenant has reached its maximum number of buckets"),
    QUOTA_EXCEEDED(Kind.EXHAUSTED, "the quota of the bucket or its tenant is exceeded"),

    NOT_FOUND(Kind.NOT_FOUND, "not found"),
    ALREADY_EXISTS(Kind.CONFLICT, "the name is already in use"),
    LIMIT_EXCEEDED(Kind.EXHAUSTED, "a limit was reached"),
    TENANT_NOT_EMPTY(Kind.PRECONDITION, "the tenant still owns buckets"),
    REGION_NOT_EMPTY(Kind.PRECONDITION, "the region still has buckets"),
    LAST_ADMIN(Kind.PRECONDITION, "at least one administrator must remain"),

    CATALOGUE_AWAY(Kind.UNAVAILABLE, "the metadata service is unavailable"),
    /** Its message names no machine, and is shown to all clients. */
    VAULT_AWAY(Kind.UNAVAILABLE, "the vault cannot be reached, or is sealed"),
    VAULT_REFUSED(Kind.UNAVAILABLE, "the vault refuses the request"),
    NO_PRIMARY(Kind.UNAVAILABLE, "the catalogue has no primary"),
    WRONG_CATALOGUE(Kind.UNAVAILABLE, "the drives belong to another catalogue"),
    TOO_FEW_SHARDS(Kind.UNAVAILABLE, "too few drives of the object are readable"),
    NO_DRIVES(Kind.UNAVAILABLE, "no drive is available for the object"),
    TOO_FEW_DRIVES(Kind.UNAVAILABLE, "too few drives are available for the object: try again later"),
    STORAGE_FULL(Kind.EXHAUSTED, "the drives or the file system of the databases are full"),
    OBJECT_LOST(Kind.LOST, "too many shards of the object are missing"),

    /** Reasons of later releases, which are known only by their {@link Kind}. */
    OTHER(Kind.INTERNAL, "the request failed");

    private static final String OK = "OK";
    private static final Map<String, RefusalReason> BY_NAME =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(RefusalReason::name, Function.identity()));

    private final Kind kind;
    private final String message;

    RefusalReason(Kind kind, String message) {
        this.kind = kind;
        this.message = message;
    }

    /** Throws the failure named by the outcome of an SQL function, unless it was successful. */
    public static void throwUnlessOk(String outcome) {
        if (!OK.equals(outcome)) {
            throw valueOf(outcome).failure();
        }
    }

    public static RefusalReason named(String reason) {
        return BY_NAME.getOrDefault(reason, OTHER);
    }

    public Kind kind() {
        return kind;
    }

    public ServiceFailure failure() {
        return failure(message);
    }

    public ServiceFailure failure(String message) {
        return new ServiceFailure(kind, reason(), message);
    }

    public ServiceFailure failure(String message, Throwable cause) {
        return new ServiceFailure(kind, reason(), message, cause);
    }

    /** The protocol has no separate reason for clock skew, and gateways would not treat it differently. */
    private String reason() {
        return this == BORN_IN_FUTURE ? INVALID_ARGUMENT.name() : name();
    }
}
