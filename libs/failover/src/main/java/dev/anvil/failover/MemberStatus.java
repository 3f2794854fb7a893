package dev.anvil.failover;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What two nodes tell each other, in a call and in its answer. All values refer to the term of the roster.
 *
 * @param sentAt milliseconds on the clock of the sender, which only the sender interprets
 * @param promise the {@code sentAt} of the primary's last answer; for the length of a lease from then on, the sender
 *     takes part in no election
 * @param report the end of the sender's log, if it takes part in the election
 * @param reachesPrimary whether the primary has answered the sender within the length of a lease
 * @param suspects whether the sender wants an election
 * @param starting whether the services of the sender have yet to start
 * @param copyProgress why the sender is copied or rewound, and how far that is, for people
 * @param failure why the sender cannot do its part, or empty
 */
public record MemberStatus(
        CatalogueMember sender,
        Roster roster,
        Revisions revisions,
        long sentAt,
        ServerPhase phase,
        OptionalLong promise,
        Optional<LogPosition> report,
        boolean reachesPrimary,
        boolean suspects,
        Optional<Primary> primary,
        boolean starting,
        Optional<String> copyProgress,
        String failure) {
    /**
     * What only a primary knows.
     *
     * @param forks how far the log of the primary follows earlier timelines
     * @param current the ids of the standbys that keep up
     * @param changesMembers whether it is about to choose or replace a member
     * @param failures those of the members that report one, including the primary, by their ids
     * @param awaitsCheckpoint whether a standby that restarts now may need a new copy
     */
    public record Primary(
            boolean serves,
            List<LogPosition> forks,
            Set<String> current,
            boolean changesMembers,
            Map<String, String> failures,
            boolean awaitsCheckpoint) {
        public Primary {
            forks = List.copyOf(forks);
            current = Set.copyOf(current);
            failures = Map.copyOf(failures);
        }
    }
}
