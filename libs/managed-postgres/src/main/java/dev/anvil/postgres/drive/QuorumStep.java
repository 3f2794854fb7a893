package dev.anvil.postgres.drive;

import java.util.Optional;
import java.util.Set;

/**
 * The next step from one quorum to another. The record and the setting of the primary cannot change at the same moment,
 * so the record first promises less, then the setting changes, and the record promises more only when the earlier
 * commits have reached the new quorum. It is true after a crash at any point. Patroni uses the same order for its
 * <a href="https://patroni.readthedocs.io/en/latest/replication_modes.html">quorum commit</a>.
 */
sealed interface QuorumStep {
    record WriteRecord(Quorum quorum) implements QuorumStep {}

    record Configure(Quorum quorum) implements QuorumStep {}

    /** Too few drives have the proposed record yet. */
    record AwaitDrives() implements QuorumStep {}

    /** Too few standbys have the earlier commits yet. */
    record AwaitStandbys() implements QuorumStep {}

    record Done() implements QuorumStep {}

    /**
     * @param recorded the quorum of the record in force
     * @param proposed that of a record which some drives may have, but which is not in force yet
     * @param configured the setting of the primary; empty while it is not known to have taken effect
     * @param upToDate the standbys that have all commits from before that setting
     */
    static QuorumStep next(
            Quorum wanted,
            Quorum recorded,
            Optional<Quorum> proposed,
            Optional<Quorum> configured,
            Set<String> upToDate) {
        if (!recorded.allows(wanted) || !proposed.orElse(recorded).allows(wanted)) {
            return proposed.isPresent() ? new AwaitDrives() : new WriteRecord(recorded.widenedFor(wanted));
        }
        if (!configured.equals(Optional.of(wanted))) {
            return new Configure(wanted);
        }
        if (!wanted.isReachedBy(upToDate)) {
            return new AwaitStandbys();
        }
        if (proposed.isPresent()) {
            return new AwaitDrives();
        }
        return recorded.equals(wanted) ? new Done() : new WriteRecord(wanted);
    }

    /** Returns the setting with which the primary starts. Both records stay true with it. */
    static Quorum atStart(Quorum recorded, Optional<Quorum> proposed) {
        return proposed.filter(recorded::allows).orElse(recorded);
    }
}
