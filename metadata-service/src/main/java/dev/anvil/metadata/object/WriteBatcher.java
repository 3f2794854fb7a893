package dev.anvil.metadata.object;

import dev.anvil.metadata.database.ChangedKey;
import dev.anvil.metadata.database.DatabaseOutageClassifier;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.RequestBatcher;
import dev.anvil.metadata.database.SqlRecord;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Executes concurrent writes of the same kind in one transaction. Each of them succeeds or is refused independently.
 *
 * @param <Q> the requested write
 * @param <R> its result
 */
final class WriteBatcher<Q, R> {
    static final int MAX_BATCH_SIZE = 32;

    private static final Duration MAX_GATHER = Duration.ofMillis(200);

    /**
     * Another transaction holds the lock of the bucket or the key. The other writes of the batch do not wait for it.
     */
    private static final String BUSY = "BUSY";

    /** Both are empty if the write must be repeated on its own. */
    record Outcome<R>(Optional<R> result, @Nullable ServiceFailure refusal) {}

    /** Reads the result of a write that was not refused. */
    interface RowReader<Q, R> {
        R read(ResultSet row, Q write) throws SQLException;
    }

    private final RegionalDatabase database;
    private final String sql;
    private final Function<Q, ChangedKey> key;
    private final Function<Q, SqlRecord> toRecord;
    private final Map<String, ?> parameters;
    private final RowReader<Q, R> reader;
    private final RequestBatcher<Q, Outcome<R>> batcher =
            new RequestBatcher<>(MAX_BATCH_SIZE, MAX_GATHER, this::executeUnlessQueued);

    /**
     * @param sql executes the records in {@code :writes}, and returns a row with the outcome of each write, in order
     * @param parameters its other parameters
     */
    WriteBatcher(
            RegionalDatabase database,
            String sql,
            Function<Q, ChangedKey> key,
            Function<Q, SqlRecord> toRecord,
            Map<String, ?> parameters,
            RowReader<Q, R> reader) {
        this.database = database;
        this.sql = sql;
        this.key = key;
        this.parameters = parameters;
        this.toRecord = toRecord;
        this.reader = reader;
    }

    R execute(Q write) {
        return complete(write, batcher.execute(write));
    }

    /** Returns the result of a write that was part of a batch, after repeating it on its own if necessary. */
    R complete(Q write, Outcome<R> outcome) {
        return result(outcome)
                .or(() -> result(executeBatch(List.of(write)).getFirst()))
                .orElseThrow(() -> new IllegalStateException("a write failed in the batch and alone"));
    }

    /** Returns empty if the write must be repeated on its own. */
    private Optional<R> result(Outcome<R> outcome) {
        if (outcome.refusal() != null) {
            throw outcome.refusal();
        }
        return outcome.result();
    }

    /** A write waits for others of its key outside the batcher, whose few statements serve all keys. */
    private List<Outcome<R>> executeUnlessQueued(List<Q> writes) {
        return writes.size() == 1 && database.isBeingChanged(key.apply(writes.getFirst()))
                ? List.of(new Outcome<>(Optional.empty(), null))
                : executeBatch(writes);
    }

    List<Outcome<R>> executeBatch(List<Q> writes) {
        try {
            // Only a write on its own waits for the lock of its key.
            return writes.size() == 1
                    ? database.changeKey(key.apply(writes.getFirst()), () -> executeStatement(writes))
                    : executeStatement(writes);
        } catch (RuntimeException failure) {
            if (writes.size() == 1 || DatabaseOutageClassifier.caused(failure)) {
                throw failure;
            }
            // One of the writes failed and with it the whole transaction. Each is repeated on its own, which shows
            // which one it was.
            return Collections.nCopies(writes.size(), new Outcome<>(Optional.empty(), null));
        }
    }

    private List<Outcome<R>> executeStatement(List<Q> writes) {
        String[] records = writes.stream().map(toRecord).map(SqlRecord::literal).toArray(String[]::new);
        return database.statement(jdbc -> jdbc.sql(sql)
                .param("writes", records)
                .params(parameters)
                .query((row, index) -> outcome(row, writes.get(index)))
                .list());
    }

    private Outcome<R> outcome(ResultSet row, Q write) throws SQLException {
        String outcome = row.getString("outcome");
        if (BUSY.equals(outcome)) {
            return new Outcome<>(Optional.empty(), null);
        }
        try {
            RefusalReason.throwUnlessOk(outcome);
            return new Outcome<>(Optional.of(reader.read(row, write)), null);
        } catch (ServiceFailure e) {
            return new Outcome<>(Optional.empty(), e);
        }
    }
}
