package dev.anvil.gateway.background.replication;

import dev.anvil.catalogue.queue.UnreplicatedVersion;
import dev.anvil.model.BucketId;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The versions that are to be copied to other stores. */
public interface ReplicationQueue {
    /**
     * Returns versions that no other gateway copies during the lease. Waits for a while if there are none.
     *
     * @param busyEndpoints the stores that are left out
     */
    List<UnreplicatedVersion> lease(int limit, Duration lease, Duration wait, Set<String> busyEndpoints);

    void extend(Collection<UnreplicatedVersion> versions, Duration lease);

    /** The version was copied, or no longer exists. Returns the next one of its key, leased, if there is one. */
    Optional<UnreplicatedVersion> complete(UnreplicatedVersion version, Duration lease);

    /** The version could not be copied. It is tried again later. */
    void fail(UnreplicatedVersion version, String error);

    /** The other store cannot be used. No version of this replication is tried for a while. */
    void pause(UnreplicatedVersion version, String error);

    NamedReplicationTarget bucket(BucketId id, long replication);
}
