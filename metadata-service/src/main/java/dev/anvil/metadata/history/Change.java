package dev.anvil.metadata.history;

import dev.anvil.metadata.database.SqlValues;
import dev.anvil.model.Author;
import dev.anvil.runtime.failure.RefusalReason;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A restore, an undeletion, an undo, a merge or an extracted archive: many objects that become visible at once.
 *
 * @param bytes the size of the added objects and of those that replace others
 * @param conflicts the first keys with a conflict
 * @param skipped the number of the conflicts of an undo, which do not stop it
 * @param published when the change became visible
 * @param refusal the message if the change would exceed a quota, or violate the encryption settings
 * @param refusalReason has a meaning only with a refusal
 */
public record Change(
        UUID id,
        Kind kind,
        State state,
        String prefix,
        Instant started,
        long added,
        long replaced,
        long deleted,
        long bytes,
        List<String> conflicts,
        long skipped,
        @Nullable Author author,
        @Nullable Instant published,
        @Nullable String refusal,
        RefusalReason refusalReason) {
    /** Named as in the table and in the contract. */
    public enum Kind {
        RESTORE,
        UNDELETE,
        MERGE,
        EXTRACT,
        UNDO
    }

    /** Named as in the table and in the contract. */
    public enum State {
        PREPARING,
        APPLYING,
        DONE,
        CONFLICT,
        CANCELLED
    }

    public boolean isRunning() {
        return state == State.PREPARING || state == State.APPLYING;
    }

    static Change of(ResultSet row, int index) throws SQLException {
        Kind kind = Kind.valueOf(row.getString("kind"));
        return new Change(
                row.getObject("change_id", UUID.class),
                kind,
                State.valueOf(row.getString("state")),
                row.getString("prefix"),
                SqlValues.instant(row, "cut"),
                row.getLong("added"),
                row.getLong("replaced"),
                row.getLong("deleted"),
                row.getLong("bytes"),
                List.of((String[]) row.getArray(kind == Kind.UNDO ? "skipped_keys" : "conflicts")
                        .getArray()),
                row.getLong("skipped"),
                Author.parse(row.getString("author")),
                SqlValues.instantOrNull(row, "published"),
                row.getString("refusal"),
                RefusalReason.named(row.getString("refusal_reason")));
    }
}
