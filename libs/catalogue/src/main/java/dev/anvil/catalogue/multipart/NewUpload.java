package dev.anvil.catalogue.multipart;

import dev.anvil.catalogue.Original;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.model.BucketId;
import dev.anvil.model.Checksum;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.UserId;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a multipart upload to be created.
 *
 * @param original null if the object will not be a replica
 * @param preconditions checked when the upload is completed, unless that request has a condition of the same kind
 */
public record NewUpload(
        BucketId bucket,
        ObjectKey key,
        ObjectAttributes attributes,
        Checksum.@Nullable Algorithm checksumAlgorithm,
        boolean fullObjectChecksum,
        @Nullable UserId initiatedBy,
        @Nullable Original original,
        WritePreconditions preconditions) {
    /** An upload without conditions. */
    public NewUpload(
            BucketId bucket,
            ObjectKey key,
            ObjectAttributes attributes,
            Checksum.@Nullable Algorithm checksumAlgorithm,
            boolean fullObjectChecksum,
            @Nullable UserId initiatedBy,
            @Nullable Original original) {
        this(
                bucket,
                key,
                attributes,
                checksumAlgorithm,
                fullObjectChecksum,
                initiatedBy,
                original,
                WritePreconditions.NONE);
    }
}
