package dev.anvil.cli.minio;

import java.io.IOException;
import java.util.Optional;

/** The refusal of a request by a store. */
final class S3StoreRequestException extends IOException {
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int METHOD_NOT_ALLOWED = 405;
    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;
    private static final int NOT_IMPLEMENTED = 501;

    private final int status;
    private final String deleteMarker;

    /** @param deleteMarker the id of the delete marker that hides the object, or empty */
    S3StoreRequestException(int status, String deleteMarker, String message) {
        super(message);
        this.status = status;
        this.deleteMarker = deleteMarker;
    }

    /** Returns the id of the delete marker that hides the requested object. */
    Optional<String> deleteMarker() {
        return Optional.of(deleteMarker).filter(id -> !id.isEmpty());
    }

    boolean isForbidden() {
        return status == FORBIDDEN;
    }

    boolean isMissingPart() {
        return status == RANGE_NOT_SATISFIABLE;
    }

    boolean isNotFound() {
        return status == NOT_FOUND;
    }

    /** Returns whether the requested version is a delete marker, which has no content. */
    boolean isDeleteMarker() {
        return status == METHOD_NOT_ALLOWED;
    }

    boolean isTemporary() {
        return status == TOO_MANY_REQUESTS || (status >= SERVER_ERROR && status != NOT_IMPLEMENTED);
    }
}
