package dev.anvil.metadata.blob;

import dev.anvil.admin.v1.SweepState;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Stops all deletions of shards after the catalogue was restored from a backup. A restored catalogue would treat newer
 * objects as garbage, and blobs as dead that are live. Only an operator can resume the deletions.
 */
@RegionalComponent
public final class DeletionHalt {
    private static final String COLUMNS = "epoch, seen_epoch, halted_at";

    private final RegionalDatabase database;

    public DeletionHalt(RegionalDatabase database) {
        this.database = database;
    }

    /**
     * Records the epoch that a drive has seen. Deletions are halted if it is higher than the catalogue's current epoch.
     */
    public SweepState noteSeenEpoch(long seenEpoch) {
        return database.statement(jdbc -> jdbc.sql("""
                                update catalogue set
                                    seen_epoch = greatest(seen_epoch, :seen),
                                    halted_at = coalesce(halted_at, clock_timestamp())
                                where epoch < :seen and (halted_at is null or seen_epoch < :seen)
                                returning\s""" + COLUMNS)
                        .param("seen", seenEpoch)
                        .query(DeletionHalt::read)
                        .optional())
                .orElseGet(this::state);
    }

    public SweepState state() {
        return database.statement(jdbc -> jdbc.sql("select " + COLUMNS + " from catalogue")
                .query(DeletionHalt::read)
                .single());
    }

    /** Resumes deletions with an epoch that is higher than any that a drive has seen. */
    public SweepState resume() {
        return database.statement(
                jdbc -> jdbc.sql("""
                        update catalogue set epoch = greatest(epoch, seen_epoch) + 1, seen_epoch = null, halted_at = null
                        returning\s""" + COLUMNS).query(DeletionHalt::read).single());
    }

    private static SweepState read(ResultSet row, int index) throws SQLException {
        return SweepState.newBuilder()
                .setHalted(row.getObject("halted_at") != null)
                .setEpoch(row.getLong("epoch"))
                .setSeenEpoch(row.getLong("seen_epoch"))
                .setHaltedMillis(MessageColumns.millis(row, "halted_at"))
                .build();
    }
}
