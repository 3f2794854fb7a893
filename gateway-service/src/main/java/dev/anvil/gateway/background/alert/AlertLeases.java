package dev.anvil.gateway.background.alert;

import dev.anvil.model.finding.Finding;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Chooses one gateway for each receiver, and keeps what the receiver was told. */
public interface AlertLeases {
    /** The open problems that a receiver knows, and the time of its last message. */
    record Told(List<Finding> problems, Instant time) {
        public static final Told NOTHING = new Told(List.of(), Instant.EPOCH);
    }

    /**
     * Takes or renews the lease, and returns what is stored. Returns empty if another gateway has the lease.
     *
     * @param update stored only if this gateway had the previous lease
     */
    Optional<Told> lease(String receiver, Optional<Told> update);

    /** Returns whether this gateway reports an outage of the catalogue, during which there are no leases. */
    boolean reportsOutages();
}
