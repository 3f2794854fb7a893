package dev.anvil.catalogue;

import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.model.BlobId;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectBlobOffsets;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A version of an object.
 *
 * @param parts the first parts with the requested bytes (an object of one part has one); empty if no layout was
 * requested
 * @param remainingBlobs the blobs of the bytes after these parts
 */
public record ObjectVersion(
        ObjectKey key,
        VersionId version,
        boolean latest,
        long size,
        ETag etag,
        Instant modified,
        List<StoredChecksum> checksums,
        ObjectAttributes attributes,
        List<PartLayout> parts,
        ObjectBlobOffsets remainingBlobs,
        int partCount)
        implements ResolvedVersion {
    public ObjectVersion {
        checksums = List.copyOf(checksums);
        parts = List.copyOf(parts);
    }

    /** Returns the blobs that contain the requested bytes. */
    public Stream<BlobId> blobs() {
        return Stream.concat(
                parts.stream().map(part -> part.blob().blob()),
                IntStream.range(0, remainingBlobs.count()).mapToObj(remainingBlobs::blob));
    }

    public VersionFingerprint content() {
        return new VersionFingerprint(etag, modified);
    }

    public boolean isEncrypted() {
        return attributes.protection().encryption() != null;
    }

    public boolean isMultipart() {
        return partCount > 0;
    }
}
