package dev.anvil.metadata.replication;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The progress of the replication of a bucket.
 *
 * @param pending the number of versions that are still to be copied, at most {@link VersionReplicationQueue#MAX_COUNT}
 * @param oldest the time since which the oldest of them has waited, or null
 * @param scanning whether versions from before the replication are still being added
 * @param failed the number of versions whose last attempt failed, at most {@link VersionReplicationQueue#MAX_COUNT}
 * @param error why the other store cannot be used or a version was not copied; empty if there is no error
 */
public record ReplicationProgress(
        long pending, @Nullable Instant oldest, boolean scanning, long failed, String error) {}
