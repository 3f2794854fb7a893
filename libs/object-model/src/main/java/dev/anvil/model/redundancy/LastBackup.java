package dev.anvil.model.redundancy;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The newest complete backup that Anvil has created, or else the newest finished one.
 *
 * @param time null if there is none
 * @param overdue whether the next backup, or the first, has not finished one interval after it was due
 * @param failure why the last attempt has failed; empty if it has not
 * @param allIncomplete whether there are backups, but none of them is complete
 * @param scheduled whether a node creates backups regularly
 * @param hasContents whether it contains the objects, and not only the catalogue
 * @param warning what the last backup or check has found, although it has not failed; empty if nothing
 * @param readFailure why objects cannot be fetched from the place of a backup; empty if they can
 * @param drill whether the store was started from a backup, and is not the successor of its original yet
 */
public record LastBackup(
        @Nullable Instant time,
        String place,
        boolean overdue,
        String failure,
        boolean allIncomplete,
        boolean scheduled,
        boolean hasContents,
        String warning,
        String readFailure,
        boolean drill) {
    public static final LastBackup NONE = new LastBackup(null, "", false, "", false, false, false, "", "", false);

    public boolean needsAttention() {
        return overdue || !failure.isEmpty() || !warning.isEmpty();
    }

    /** Returns whether Anvil was never asked for a backup. */
    public boolean isNotSetUp() {
        return time == null && !scheduled && !needsAttention();
    }
}
