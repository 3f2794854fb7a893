package dev.anvil.catalogue.queue;

import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.time.Instant;

/**
 * A version or delete marker that is to be copied to another store.
 *
 * @param position identifies the entry together with the bucket and the key
 * @param existing whether the version existed before the replication began, or its tags or object lock have changed
 * @param settingsOnly whether only the tags or the object lock have changed
 * @param restores whether the version returns to the other store if it was deleted there for good
 * @param attempts the number of attempts including the current one
 * @param replicationStarted when the replication to the current target began
 * @param replication distinguishes the replications of the bucket
 * @param endpoint the URL of the other store
 */
public record UnreplicatedVersion(
        BucketId bucket,
        ObjectKey key,
        long position,
        VersionId version,
        boolean existing,
        boolean settingsOnly,
        boolean restores,
        int attempts,
        Instant replicationStarted,
        long replication,
        String endpoint) {}
