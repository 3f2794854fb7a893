package dev.anvil.catalogue;

import dev.anvil.model.BlobId;
import dev.anvil.model.VersionId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The version of another store that a new version or delete marker is a replica of.
 *
 * @param modified null for an upload whose completion contains the time
 * @param restores whether the replica is stored even if the version was deleted here for good
 * @param lostBlob a blob of the present version that is not available, so that the replica replaces its content, unless
 * another one has done so meanwhile. Never decided by the request, which could otherwise change a locked version
 */
public record Original(
        VersionId id,
        @Nullable Instant modified,
        boolean restores,
        @Nullable BlobId lostBlob) {
    public Original(VersionId id, @Nullable Instant modified, boolean restores) {
        this(id, modified, restores, null);
    }
}
