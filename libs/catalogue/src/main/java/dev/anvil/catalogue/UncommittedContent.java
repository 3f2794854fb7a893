package dev.anvil.catalogue;

import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.Checksum;
import dev.anvil.model.ETag;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Bytes that are stored on drives but not visible yet. An empty object or part has no blob.
 *
 * @param sha256 of the plain content, to compare it with a replica. Unlike the checksums, clients never see it
 */
public record UncommittedContent(
        long size,
        ETag etag,
        List<StoredChecksum> checksums,
        @Nullable BlobLayout blob,
        @Nullable Checksum sha256) {
    public UncommittedContent {
        checksums = List.copyOf(checksums);
        if (size < 0 || (size == 0) != (blob == null)) {
            throw new IllegalArgumentException("content of " + size + " bytes with blob " + blob);
        }
    }

    public UncommittedContent(long size, ETag etag, List<StoredChecksum> checksums, @Nullable BlobLayout blob) {
        this(size, etag, checksums, blob, null);
    }
}
