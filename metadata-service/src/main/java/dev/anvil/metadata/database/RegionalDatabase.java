package dev.anvil.metadata.database;

import dev.anvil.runtime.database.PrimaryWait;
import dev.anvil.runtime.failure.RefusalReason;
import io.github.resilience4j.core.IntervalFunction;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Executes statements and transactions in the regional database. Transactions that PostgreSQL aborted because of a
 * deadlock or a serialization failure are repeated a few times. Lock timeouts are not repeated, since the next attempt
 * would probably wait as long.
 */
public final class RegionalDatabase {
    /** Aggregates what both databases store of replications, from the table of either one. */
    public static final String REPLICATIONS = """
            coalesce(jsonb_agg(
                jsonb_build_object('id', replication_id, 'endpoint', endpoint, 'filters', filters)
                order by replication_id), '[]')::text""";

    private static final int ROWS_PER_BATCH = 10_000;
    private static final String SERIALIZATION_FAILURE = "40001";

    /** Raised by the function {@code refuse}. */
    private static final String REFUSED = "AN002";

    private static final Set<String> RETRYABLE_STATES = Set.of(SERIALIZATION_FAILURE, SqlState.DEADLOCK);

    private static final Retry AFTER_CONFLICT = Retry.of(
            "transaction",
            RetryConfig.custom()
                    .maxAttempts(6)
                    .intervalFunction(IntervalFunction.ofExponentialRandomBackoff(Duration.ofMillis(2), 2, 0.9))
                    .retryOnException(failure -> failure instanceof ConcurrencyFailureException e
                            && RETRYABLE_STATES.contains(SqlState.of(e)))
                    .build());

    /** As long as statements wait for a lock by default. */
    private static final Duration KEY_TIMEOUT = Duration.ofSeconds(5);

    private final KeyLocks keys;
    private final JdbcClient jdbc;
    private final TransactionTemplate transactions;

    public RegionalDatabase(JdbcClient jdbc, TransactionTemplate transactions) {
        this(jdbc, transactions, PrimaryWait.NONE);
    }

    RegionalDatabase(JdbcClient jdbc, TransactionTemplate transactions, PrimaryWait primary) {
        this.keys = new KeyLocks(KEY_TIMEOUT, primary);
        this.jdbc = jdbc;
        this.transactions = transactions;
    }

    /** Executes a single statement, which is a transaction of its own. */
    public <T> T statement(Function<JdbcClient, T> work) {
        return retry(() -> work.apply(jdbc));
    }

    /** Executes a query whose result does not matter, such as the call of a function. */
    public void call(String sql, @Nullable Object... parameters) {
        var _ = statement(
                jdbc -> jdbc.sql(sql).params(parameters).query((_, _) -> "").list());
    }

    /** Executes a query with exactly one row and column. */
    public <T> T value(Class<T> type, String sql, @Nullable Object... parameters) {
        return statement(jdbc -> jdbc.sql(sql).params(parameters).query(type).single());
    }

    public <T> List<T> list(RowMapper<T> mapper, String sql, @Nullable Object... parameters) {
        return statement(jdbc -> jdbc.sql(sql).params(parameters).query(mapper).list());
    }

    public void update(String sql, @Nullable Object... parameters) {
        int _ = statement(jdbc -> jdbc.sql(sql).params(parameters).update());
    }

    /** Executes several statements as one transaction, which may run more than once. */
    public <T> T transaction(Function<JdbcClient, T> work) {
        return retry(() -> transactions.execute(_ -> work.apply(jdbc)));
    }

    /**
     * Executes a change of a key as soon as no other change of it is running in this process. Statements that wait for
     * the lock of a key must be executed in this way, because they occupy a connection while they wait.
     */
    public <T> T changeKey(ChangedKey key, Supplier<T> change) {
        return keys.exclusive(key, change);
    }

    /** Returns whether {@link #changeKey} would have to wait now. */
    public boolean isBeingChanged(ChangedKey key) {
        return keys.isInUse(key);
    }

    /** Like {@link #changeKey} for changes that do not wait for each other, such as those of different parts. */
    public <T> T changePartOfKey(ChangedKey key, Supplier<T> change) {
        return keys.shared(key, change);
    }

    /** Returns false if the bucket has no versioning. The list is a result of {@link #REPLICATIONS}. */
    public boolean setReplications(UUID bucket, String replications) {
        return value(Boolean.class, "select set_replications(?, ?::jsonb)", bucket, replications);
    }

    /** Stops the replications of a bucket in this region. {@link #deleteUnreplicatedVersions} must follow. */
    public void stopReplication(UUID bucket) {
        call("select stop_replication(?)", bucket);
    }

    /**
     * Deletes the queue of a replication that was stopped, in many short transactions. There can be an entry for each
     * object, so the caller must not hold a lock or a transaction meanwhile.
     */
    public void deleteUnreplicatedVersions(UUID bucket) {
        int found;
        do {
            found = value(Integer.class, "select delete_unreplicated_versions(?, ?)", bucket, ROWS_PER_BATCH);
        } while (found > 0);
    }

    private static <T> T retry(Supplier<T> work) {
        try {
            return AFTER_CONFLICT.executeSupplier(work);
        } catch (UncategorizedSQLException e) {
            throw switch (SqlState.of(e)) {
                case SqlState.LOCK_TIMEOUT ->
                    new CannotAcquireLockException("timed out waiting for a lock in the database", e);
                case REFUSED -> refusal(e);
                default -> e;
            };
        }
    }

    private static RuntimeException refusal(UncategorizedSQLException failure) {
        ServerErrorMessage error =
                failure.getSQLException() instanceof PSQLException cause ? cause.getServerErrorMessage() : null;
        if (error != null) {
            RefusalReason reason = RefusalReason.named(String.valueOf(error.getHint()));
            String message = error.getMessage();
            return message == null || message.isEmpty() ? reason.failure() : reason.failure(message);
        }
        return failure;
    }
}
