package dev.anvil.catalogue.multipart;

import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.model.Author;
import dev.anvil.model.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The completion of an upload with these parts in this order.
 *
 * @param size the expected size of the object, if the client sent it
 * @param originalModified the time of the original if the object is a replica, or null
 */
public record UploadCompletion(
        UploadRef upload,
        VersionId version,
        List<CompletedPart> parts,
        WritePreconditions preconditions,
        List<StoredChecksum> checksums,
        OptionalLong size,
        @Nullable Author author,
        @Nullable Instant originalModified) {
    public UploadCompletion {
        parts = List.copyOf(parts);
        checksums = List.copyOf(checksums);
    }
}
