package dev.anvil.metadata.database;

import java.util.Arrays;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.migration.JavaMigration;

/**
 * The global and the regional database schema. Versioned migrations create tables and indexes, repeatable ones define
 * the functions, one file per group (ADR 21).
 */
public enum Schema {
    GLOBAL("classpath:db/global"),
    REGIONAL("classpath:db/regional");

    /** A schema with this name marks a database into which a backup has been loaded only in part. */
    public static final String UNFINISHED_RESTORE = "anvil_restore";

    private final String migrations;

    Schema(String migrations) {
        this.migrations = migrations;
    }

    /**
     * Migrates the schema to this release. Replicas that start together are serialized by Flyway's lock. A replica of
     * an older release does not touch the schema, because it would replace the newer functions with its own.
     */
    public void migrate(DataSource dataSource) {
        Flyway flyway = flyway(dataSource).load();
        if (!isLater(flyway.info())) {
            flyway.migrate();
        }
    }

    /**
     * Creates the tables as they were in this version, for the rows of a backup. Functions follow with
     * {@link #migrate}, because they need the newest tables. Returns false if this release does not know the version.
     */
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
        return Flyway.configure().dataSource(dataSource).locations(migrations).javaMigrations(javaMigrations());
    }

    private JavaMigration[] javaMigrations() {
        return this == GLOBAL ? new JavaMigration[] {new ShortPolicyMigration()} : new JavaMigration[0];
    }

    private static boolean isLater(MigrationInfoService schema) {
        return Arrays.stream(schema.applied())
                .anyMatch(migration -> migration.getState() == MigrationState.FUTURE_SUCCESS);
    }
}
