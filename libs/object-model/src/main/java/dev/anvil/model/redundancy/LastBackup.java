package dev.anvil.model.redundancy;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The newest finished backup of the catalogue that Anvil has created.
 *
 * @param time null if there is none
 * @param overdue whether the next backup, or the first, has not finished one interval after it was due
 * @param failure why the last attempt has failed; empty if it has not
 * @param allIncomplete whether there are backups, but none of them is complete
 * @param scheduled whether a node creates backups regularly
 */
public record LastBackup(
        @Nullable Instant time,
        String place,
        boolean overdue,
        String failure,
        boolean allIncomplete,
        boolean scheduled) {
    public static final LastBackup NONE = new LastBackup(null, "", false, "", false, false);

    public boolean needsAttention() {
        return overdue || !failure.isEmpty();
    }

    /** Returns whether Anvil was never asked for a backup. */
    public boolean isNotSetUp() {
        return time == null && !scheduled && !needsAttention();
    }
}
