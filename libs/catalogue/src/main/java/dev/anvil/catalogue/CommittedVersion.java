package dev.anvil.catalogue;

import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.model.ETag;
import dev.anvil.model.VersionId;
import java.time.Instant;
import java.util.List;

/** A version that has become visible. */
public record CommittedVersion(
        VersionId version, Instant modified, ETag etag, long size, boolean versioned, List<StoredChecksum> checksums) {
    public CommittedVersion {
        checksums = List.copyOf(checksums);
    }
}
