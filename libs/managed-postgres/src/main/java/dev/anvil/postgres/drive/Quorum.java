package dev.anvil.postgres.drive;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * A number of standbys out of a set. As a setting of the primary, it makes each commit wait for that many. In a
 * {@link RecoveryRecord}, it states that every acknowledged commit is on that many.
 */
record Quorum(Set<String> standbys, int confirmations) {
    static final Quorum NONE = new Quorum(Set.of(), 0);

    /** Together with the primary, a commit is on three disks. */
    static final int MAX_CONFIRMATIONS = 2;

    /** With one standby more than a commit needs, one dead or slow disk delays nothing. */
    static final int MAX_STANDBYS = MAX_CONFIRMATIONS + 1;

    Quorum {
        standbys = Collections.unmodifiableSet(new TreeSet<>(standbys));
        if (confirmations < 0 || confirmations > standbys.size()) {
            throw new IllegalArgumentException(standbys + " cannot give " + confirmations + " confirmations");
        }
    }

    static Quorum of(Set<String> standbys) {
        return new Quorum(standbys, Math.min(MAX_CONFIRMATIONS, standbys.size()));
    }

    /** Returns whether this statement stays true while the primary has the setting. */
    boolean allows(Quorum setting) {
        return confirmations == 0 || (standbys.containsAll(setting.standbys) && setting.confirmations >= confirmations);
    }

    /** Returns a statement that is true whenever this one is, and that also allows the setting. */
    Quorum widenedFor(Quorum setting) {
        Set<String> all = new HashSet<>(standbys);
        all.addAll(setting.standbys);
        return new Quorum(all, Math.min(confirmations, setting.confirmations));
    }

    /** Returns whether enough of the given standbys belong to this quorum to confirm a commit. */
    boolean isReachedBy(Set<String> confirming) {
        return standbys.stream().filter(confirming::contains).count() >= confirmations;
    }

    /** Returns whether the newest of the given standbys must have every commit: too few are missing to hide one. */
    boolean isCoveredBy(Set<String> present) {
        return standbys.stream().filter(name -> !present.contains(name)).count() < confirmations;
    }

    /** Returns the value for {@code synchronous_standby_names}. */
    String setting() {
        return confirmations == 0 ? "" : "ANY " + confirmations + " (" + String.join(", ", standbys) + ")";
    }
}
