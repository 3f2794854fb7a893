package dev.anvil.catalogue;

import dev.anvil.model.Author;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import org.jspecify.annotations.Nullable;

/**
 * A requested deletion: of a version permanently, or of the object as the bucket's versioning demands.
 *
 * @param bypassGovernance whether the caller may delete versions with retention in governance mode
 * @param original the delete marker that the new one is a replica of, or null
 */
public record DeletionRequest(
        ObjectKey key,
        @Nullable VersionId version,
        WritePreconditions preconditions,
        boolean bypassGovernance,
        @Nullable Original original,
        @Nullable Author author) {
    public DeletionRequest(
            ObjectKey key,
            @Nullable VersionId version,
            WritePreconditions preconditions,
            boolean bypassGovernance,
            @Nullable Original original) {
        this(key, version, preconditions, bypassGovernance, original, null);
    }

    public DeletionRequest(ObjectKey key, @Nullable VersionId version, WritePreconditions preconditions) {
        this(key, version, preconditions, false, null);
    }

    public DeletionRequest bypassingGovernance() {
        return new DeletionRequest(key, version, preconditions, true, original, author);
    }

    public DeletionRequest by(@Nullable Author other) {
        return new DeletionRequest(key, version, preconditions, bypassGovernance, original, other);
    }
}
