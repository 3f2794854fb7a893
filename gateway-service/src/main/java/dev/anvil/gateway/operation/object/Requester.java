package dev.anvil.gateway.operation.object;

import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.model.Author;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.UserId;
import dev.anvil.s3.error.S3ErrorException;
import org.jspecify.annotations.Nullable;

/**
 * The caller of an operation. The operation decides which permissions it needs. The protocol asks the authorizer for
 * them with what only it knows: the condition keys of the request, and the scopes of a token.
 */
public interface Requester {
    /** Returns the user who is recorded as the initiator of an upload, or null if there is none. */
    @Nullable
    UserId id();

    Author author();

    /** Throws if the permission is denied. A decision that depends on the object may wait for {@link #confirm}. */
    void require(RequiredPermission permission, Bucket bucket, ObjectKey key);

    /** Makes the decision that {@link #require} has postponed until the version was found. */
    default void confirm(RequiredPermission permission, Bucket bucket, ObjectVersion found) {}

    boolean allows(RequiredPermission permission, Bucket bucket, ObjectKey key);

    /** Returns the given error, or a denial if the caller must not learn that the object is missing. */
    default S3ErrorException notFound(Bucket bucket, ObjectKey key, S3ErrorException error) {
        return error;
    }
}
