package dev.anvil.metadata.database;

import dev.anvil.model.DataFormat;
import dev.anvil.runtime.database.SchemaMigrations;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.Arrays;
import java.util.Optional;
import javax.sql.DataSource;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.configuration.FluentConfiguration;

/**
 * The global and the regional database schema. Versioned migrations create tables and indexes, repeatable ones define
 * the functions, one file per group (ADR 21).
 */
public enum Schema implements SchemaMigrations {
    GLOBAL("classpath:db/global"),
    REGIONAL("classpath:db/regional");

    private final String migrations;

    Schema(String migrations) {
        this.migrations = migrations;
    }

    /**
     * Migrates the schema to this release. Replicas that start together are serialized by a lock. A replica of
     * an older release does not touch the schema, because it would replace the newer functions with its own.
     *
     * @throws InvalidSettingException if the database has another baseline, before anything is written to it
     */
    @Override
    public void migrate(DataSource dataSource) {
        MigrationHistory history = MigrationHistory.read(dataSource);
        MigrationHistory current = currentHistory();
        if (history.isEmpty() && !current.hasVersionsAfterBaseline()) {
            // Later versions may build indexes concurrently, which a transaction does not allow.
            new Migrator(migrations).create(dataSource);
        } else if (!history.equals(current)) {
            if (!history.isEmpty()) {
                requireOwnBaseline(history.baseline());
            }
            new Migrator(migrations).upgrade(dataSource);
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

    /**
     * Creates the tables as they were in this version, for the rows of a backup. Functions follow with
     * {@link #migrate}, because they need the newest tables. Returns false if this release does not know the version.
     */
    @Override
    public boolean createTables(DataSource dataSource, String version) {
        FluentConfiguration tables = new Migrator(migrations).flyway(dataSource).repeatableSqlMigrationPrefix("none");
        MigrationVersion target = MigrationVersion.fromVersion(version);
        if (Arrays.stream(tables.load().info().all()).noneMatch(known -> target.equals(known.getVersion()))) {
            return false;
        }
        tables.target(target).load().migrate();
        return true;
    }
}
