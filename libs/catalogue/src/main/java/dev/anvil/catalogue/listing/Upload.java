package dev.anvil.catalogue.listing;

import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.model.Checksum;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.UserId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A multipart upload that is neither completed nor aborted. */
public record Upload(
        UploadId id,
        ObjectKey key,
        Instant initiated,
        @Nullable UserId initiatedBy,
        ObjectAttributes attributes,
        Checksum.@Nullable Algorithm checksumAlgorithm,
        boolean fullObjectChecksum)
        implements UploadEntry {}
