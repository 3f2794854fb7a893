package dev.anvil.catalogue.multipart;

import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.model.ETag;
import java.time.Instant;
import java.util.List;

/** An uploaded part. */
public record Part(int number, long size, ETag etag, Instant modified, List<StoredChecksum> checksums) {
    public Part {
        checksums = List.copyOf(checksums);
    }
}
