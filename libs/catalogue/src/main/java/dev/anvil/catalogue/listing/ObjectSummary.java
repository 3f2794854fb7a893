package dev.anvil.catalogue.listing;

import dev.anvil.model.Checksum;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A version in a listing. */
public record ObjectSummary(
        ObjectKey key,
        VersionId version,
        boolean latest,
        boolean deleteMarker,
        long size,
        @Nullable ETag etag,
        Instant modified,
        @Nullable String storageClass,
        List<Checksum.Algorithm> checksumAlgorithms,
        boolean checksumComposite)
        implements ListEntry {
    public ObjectSummary {
        checksumAlgorithms = List.copyOf(checksumAlgorithms);
    }
}
