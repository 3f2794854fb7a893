package dev.anvil.runtime.membership;

import java.time.Duration;
import java.util.Optional;

/** A stream to one peer, which sends announcements and receives views. Not thread-safe. */
public interface MembershipStream extends AutoCloseable {
    /** @throws MembershipException if the stream is broken */
    void announce(NodeAnnouncement self);

    /**
     * Returns the latest view since the last call, waiting for one if necessary. Intermediate views are skipped.
     *
     * @throws MembershipException if the stream is broken
     */
    Optional<ClusterView> await(Duration wait) throws InterruptedException;

    /** Deregisters this service if possible, and closes the connection. */
    @Override
    void close();
}
