package dev.anvil.catalogue.multipart;

import dev.anvil.catalogue.ReplicaSourceVersion;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.model.AppId;
import dev.anvil.model.BucketId;
import dev.anvil.model.Checksum;
import dev.anvil.model.ObjectKey;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a multipart upload to be created.
 *
 * @param original null if the object will not be a replica
 */
public record NewUpload(
        BucketId bucket,
        ObjectKey key,
        ObjectAttributes attributes,
        Checksum.@Nullable Algorithm checksumAlgorithm,
        boolean fullObjectChecksum,
        @Nullable AppId initiatedBy,
        @Nullable ReplicaSourceVersion original) {}
