package dev.anvil.metadata.blob;

import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Optional;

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
     * @param seenEpoch the highest epoch that a drive has reported, while deletions are halted
     * @param haltedSince empty if deletions are not halted
     */
    public record State(long epoch, long seenEpoch, Optional<Instant> haltedSince) {
        public boolean isHalted() {
            return haltedSince.isPresent();
        }
    }

    /**
     * Records the epoch that a drive has seen. Deletions are halted if it is higher than the catalogue's current epoch.
     */
    public State noteSeenEpoch(long seenEpoch) {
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

    public State state() {
        return database.statement(jdbc -> jdbc.sql("select " + COLUMNS + " from catalogue")
                .query(DeletionHalt::read)
                .single());
    }

    /** Resumes deletions with an epoch that is higher than any that a drive has seen. */
    public State resume() {
        return database.statement(
                jdbc -> jdbc.sql("""
                        update catalogue set epoch = greatest(epoch, seen_epoch) + 1, seen_epoch = null, halted_at = null
                        returning\s""" + COLUMNS).query(DeletionHalt::read).single());
    }

    private static State read(ResultSet row, int index) throws SQLException {
        return new State(
                row.getLong("epoch"),
                row.getLong("seen_epoch"),
                Optional.ofNullable(row.getTimestamp("halted_at")).map(Timestamp::toInstant));
    }
}
