package dev.anvil.postgres.drive;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The drives that tell whether a {@link RecoveryRecord} is still in force. Its successor comes into force only when
 * enough of them have it. A drive that was away for a month therefore cannot pass for a current one.
 *
 * @param drives their ids
 * @param required how many of them must have the successor
 */
record Witnesses(Set<String> drives, int required) {
    static final Witnesses NONE = new Witnesses(Set.of(), 0);

    Witnesses {
        drives = Set.copyOf(drives);
    }

    /**
     * Half of the drives may fail at once without stopping the catalogue.
     *
     * @param objectsElsewhere whether other disks have objects too. The catalogue must then continue without any two of
     * these drives, even if they are all.
     */
    static Witnesses of(Set<String> drives, boolean objectsElsewhere) {
        int mayFail = objectsElsewhere ? Quorum.MAX_CONFIRMATIONS : 0;
        int half = Math.max(1, drives.size() / 2);
        return new Witnesses(drives, Math.clamp(drives.size() - mayFail, 0, half));
    }

    /**
     * Chooses one drive of each disk. On one or two disks it chooses all, because the loss of two drives, which the
     * objects survive, would otherwise leave no witness.
     *
     * @param disks the ids of the drives on each disk
     */
    static Witnesses onDisks(Collection<List<String>> disks, boolean objectsElsewhere) {
        if (objectsElsewhere || disks.size() > Quorum.MAX_CONFIRMATIONS) {
            return of(disks.stream().map(List::getFirst).collect(Collectors.toSet()), objectsElsewhere);
        }
        Witnesses all = of(disks.stream().flatMap(List::stream).collect(Collectors.toSet()), false);
        // Either disk must be enough without the other.
        return new Witnesses(all.drives, disks.stream().mapToInt(List::size).reduce(all.required, Math::min));
    }

    boolean acceptSuccessorOn(Set<String> written) {
        return drives.stream().filter(written::contains).count() >= required;
    }

    /** Returns whether no successor can be in force, given that these drives have none. */
    boolean ruleOutSuccessor(Set<String> present) {
        return drives.stream().filter(drive -> !present.contains(drive)).count() < required;
    }
}
