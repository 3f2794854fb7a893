package dev.anvil.standalone.standby;

import java.util.Set;

/**
 * The drives that tell whether a {@link RecoveryRecord} is still in force, one for each disk. Its successor comes into
 * force only when enough of them have it. A drive that was away for a month therefore cannot pass for a current one.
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

    boolean acceptSuccessorOn(Set<String> written) {
        return drives.stream().filter(written::contains).count() >= required;
    }

    /** Returns whether no successor can be in force, given that these drives have none. */
    boolean ruleOutSuccessor(Set<String> present) {
        return drives.stream().filter(drive -> !present.contains(drive)).count() < required;
    }
}
