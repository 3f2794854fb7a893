package dev.anvil.catalogue;

import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import org.jspecify.annotations.Nullable;

/**
 * A version to be made visible. The gateway chooses the version id, which makes the commit idempotent.
 *
 * @param original null if the version is not a replica
 * @param byForm whether an HTML form has uploaded it, which its event says
 */
public record ObjectCommit(
        BucketId bucket,
        ObjectKey key,
        VersionId version,
        UncommittedContent content,
        ObjectAttributes attributes,
        WritePreconditions preconditions,
        @Nullable Author author,
        @Nullable Original original,
        boolean byForm) {
    public ObjectCommit(
            BucketId bucket,
            ObjectKey key,
            VersionId version,
            UncommittedContent content,
            ObjectAttributes attributes,
            WritePreconditions preconditions,
            @Nullable Author author,
            @Nullable Original original) {
        this(bucket, key, version, content, attributes, preconditions, author, original, false);
    }
}
