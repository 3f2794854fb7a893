package dev.anvil.catalogue;

import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A copy that does not move bytes. Null attributes or tags are copied from the source. */
public record ObjectCopyCommit(
        BucketId sourceBucket,
        ObjectKey sourceKey,
        @Nullable VersionId sourceVersion,
        WritePreconditions sourcePreconditions,
        BucketId bucket,
        ObjectKey key,
        VersionId version,
        @Nullable ObjectAttributes attributes,
        @Nullable List<Tag> tags,
        WritePreconditions preconditions,
        @Nullable Author author) {}
