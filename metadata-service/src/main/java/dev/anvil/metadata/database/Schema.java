package dev.anvil.metadata.database;

import dev.anvil.model.DataFormat;
import dev.anvil.runtime.database.SchemaMigrations;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Optional;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The global and the regional database schema. Versioned migrations create tables and indexes, repeatable ones define
 * the functions, one file per group (ADR 21).
 */
public enum Schema implements SchemaMigrations {
    GLOBAL("classpath:db/global"),
    REGIONAL("classpath:db/regional");

    private static final Logger LOG = LoggerFactory.getLogger(Schema.class);

    private final String migrations;

    Schema(String migrations) {
        this.migrations = migrations;
    }

    /**
     * Migrates the schema to this release. Replicas that start together are serialized by Flyway's lock. A replica of
     * an older release does not touch the schema, because it would replace the newer functions with its own.
     *
     * @throws InvalidSettingException if the database has another baseline, before anything is written to it
     */
    @Override
    public void migrate(DataSource dataSource) {
        MigrationHistory history = MigrationHistory.read(dataSource);
        if (history.isEmpty()) {
            // One transaction is faster, and no request can be waiting for the tables that it locks.
            applyPending(flyway(dataSource).group(true).load(), dataSource);
        } else if (!history.equals(currentHistory())) {
            requireOwnBaseline(history.baseline());
            upgrade(dataSource);
        }
    }

    @Override
    public boolean isOwnBaseline(int checksum) {
        return currentHistory().baseline().equals(Optional.of(checksum));
    }

    private void requireOwnBaseline(Optional<Integer> checksum) {
        if (checksum.filter(this::isOwnBaseline).isEmpty()) {
            throw new InvalidSettingException(
                    this + "_DATABASE_URL", "a database that " + DataFormat.UNRELEASED, DataFormat.HOW_TO_COPY);
        }
    }

    MigrationHistory currentHistory() {
        return MigrationHistory.after(migrations);
    }

    private void upgrade(DataSource dataSource) {
        Flyway flyway = flyway(dataSource).load();
        MigrationInfoService info = flyway.info();
        if (isLater(info)) {
            return;
        }
        if (info.pending().length == 0) {
            // This only validates, so it need not wait for a backup.
            flyway.migrate();
            return;
        }
        applyPending(flyway, dataSource);
    }

    private void applyPending(Flyway flyway, DataSource dataSource) {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            awaitBackups(statement);
            flyway.migrate();
            connection.commit();
        } catch (SQLException e) {
            throw new FlywayException("cannot lock the database for its migration", e);
        }
    }

    /** If a migration waited for the lock of a table instead, all requests for that table would wait behind it. */
    private void awaitBackups(Statement statement) throws SQLException {
        statement.execute("set local idle_in_transaction_session_timeout = 0");
        try (ResultSet locked =
                statement.executeQuery("select where pg_try_advisory_xact_lock(" + MIGRATION_LOCK + ")")) {
            if (locked.next()) {
                return;
            }
        }
        LOG.info("The migration of a database waits for a running backup or another migration: {}", this);
        statement.execute("select pg_advisory_xact_lock(" + MIGRATION_LOCK + ")");
    }

    /**
     * Creates the tables as they were in this version, for the rows of a backup. Functions follow with
     * {@link #migrate}, because they need the newest tables. Returns false if this release does not know the version.
     */
    @Override
    public boolean createTables(DataSource dataSource, String version) {
        FluentConfiguration tables = flyway(dataSource).repeatableSqlMigrationPrefix("none");
        MigrationVersion target = MigrationVersion.fromVersion(version);
        if (Arrays.stream(tables.load().info().all()).noneMatch(known -> target.equals(known.getVersion()))) {
            return false;
        }
        tables.target(target).load().migrate();
        return true;
    }

    private FluentConfiguration flyway(DataSource dataSource) {
        return Flyway.configure()
                .dataSource(dataSource)
                .locations(migrations)
                // The scripts have no placeholders, and the search for them is slow.
                .placeholderReplacement(false);
    }

    private static boolean isLater(MigrationInfoService schema) {
        return Arrays.stream(schema.applied())
                .anyMatch(migration -> migration.getState() == MigrationState.FUTURE_SUCCESS);
    }
}
