package dev.anvil.metadata.database;

import dev.anvil.runtime.database.SchemaMigrations;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.RowMapperResultSetExtractor;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Runs Flyway on a database that other replicas are using (ADR 21). An attempt has one session, which also holds the
 * lock. If its process is killed, the next attempt therefore waits for the statement that the server is still running.
 */
public final class Migrator {
    private static final Logger LOG = LoggerFactory.getLogger(Migrator.class);

    /** Requests wait during an attempt to lock their table, so the attempts become rare. */
    private static final RetryConfig WHILE_LOCKED = RetryConfig.custom()
            .maxAttempts(Integer.MAX_VALUE)
            .intervalFunction(attempt -> Math.min(100L * attempt, 10_000))
            .retryOnException(
                    failure -> Set.of(SqlState.LOCK_TIMEOUT, SqlState.DEADLOCK).contains(SqlState.of(failure)))
            .build();

    /**
     * Autovacuum gives way after {@code deadlock_timeout}, so the wait must be longer than that. The settings end with
     * the transaction. They do not apply to a concurrent build, which has none and blocks no request while it waits.
     */
    private static final String SHORT_WAITS = """
            select set_config('deadlock_timeout', '100', true) where has_parameter_privilege('deadlock_timeout', 'set');
            select set_config('lock_timeout', (least(setting::integer, 1000) + 300)::text, true)
            from pg_settings where name = 'deadlock_timeout'""";

    /** An interrupted build leaves an invalid index, which {@code if not exists} would take for a finished one. */
    private static final String INVALID_INDEXES = """
            select indexrelid::regclass::text from pg_index join pg_class on oid = indexrelid
            where not indisvalid and relkind = 'i' and not relispartition and pg_table_is_visible(oid)
                and not exists (
                    select from pg_stat_progress_create_index
                    where datname = current_database() and relid = indrelid)""";

    private final String[] locations;

    /** @param locations the folders of the scripts, as Flyway names them */
    public Migrator(String... locations) {
        this.locations = locations.clone();
    }

    /** Applies the pending migrations one by one. Does nothing if a later release has begun its own. */
    public void upgrade(DataSource database) {
        retry(database, session -> {
            boolean locked = tryLock(session);
            Flyway flyway = flyway(session).callbacks(new ShortWaits()).load();
            MigrationInfo[] applied = flyway.info().applied();
            if (Arrays.stream(applied).noneMatch(Migrator::isLater)) {
                requireLock(locked);
                if (applied.length > 0) {
                    discardInterrupted(session.getConnection());
                }
                flyway.migrate();
            }
        });
    }

    /** Applies all migrations in one transaction, which is faster. No request can be waiting for a new database. */
    void create(DataSource database) {
        retry(database, session -> {
            requireLock(tryLock(session));
            flyway(session).group(true).load().migrate();
        });
    }

    FluentConfiguration flyway(DataSource database) {
        return Flyway.configure()
                // A concurrent build would wait for ever for the transaction that holds Flyway's own lock.
                .configuration(Map.of("flyway.postgresql.transactional.lock", "false"))
                .dataSource(database)
                .locations(locations)
                // The scripts have no placeholders, and the search for them is slow.
                .placeholderReplacement(false);
    }

    private interface Attempt {
        void run(DataSource session) throws SQLException;
    }

    private void retry(DataSource database, Attempt attempt) {
        Retry retry = Retry.of("migration", WHILE_LOCKED);
        retry.getEventPublisher()
                .onRetry(event -> LOG.info(
                        "The migration of a database waits for a lock: {}: {}",
                        locations[0],
                        DatabaseWait.reason(Objects.requireNonNull(event.getLastThrowable()))));
        retry.executeRunnable(() -> {
            try (Connection connection = database.getConnection()) {
                execute(connection, "set statement_timeout = 0; set lock_timeout = 0");
                attempt.run(new SingleConnectionDataSource(connection, true));
            } catch (SQLException e) {
                throw new FlywayException("cannot migrate the database: " + e.getMessage(), e);
            }
        });
    }

    private static boolean tryLock(DataSource session) throws SQLException {
        return !execute(
                        session.getConnection(),
                        "select 1 where pg_try_advisory_lock(" + SchemaMigrations.MIGRATION_LOCK + ")")
                .isEmpty();
    }

    private static void requireLock(boolean locked) throws SQLException {
        if (!locked) {
            throw new SQLException("a backup or another migration is running", SqlState.LOCK_TIMEOUT);
        }
    }

    private static boolean isLater(MigrationInfo migration) {
        return Set.of(MigrationState.FUTURE_SUCCESS, MigrationState.FUTURE_FAILED)
                .contains(migration.getState());
    }

    /** Flyway records a failure only for a script without a transaction, and all of those can be repeated. */
    private static void discardInterrupted(Connection connection) throws SQLException {
        for (String index : execute(connection, INVALID_INDEXES)) {
            LOG.info("Dropping the index of an interrupted build: {}", index);
            execute(connection, "drop index concurrently " + index);
        }
        execute(connection, "delete from flyway_schema_history where not success");
    }

    /** Returns the first column of the result, if there is one. */
    private static List<String> execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.execute(sql)
                    ? new RowMapperResultSetExtractor<String>((row, _) -> row.getString(1))
                            .extractData(statement.getResultSet())
                    : List.of();
        }
    }

    private static final class ShortWaits extends BaseCallback {
        @Override
        public boolean supports(Event event, Context context) {
            return event == Event.BEFORE_EACH_MIGRATE;
        }

        @Override
        public void handle(Event event, Context context) {
            try {
                execute(context.getConnection(), SHORT_WAITS);
            } catch (SQLException e) {
                throw new FlywayException("cannot limit the waits for locks", e);
            }
        }
    }
}
