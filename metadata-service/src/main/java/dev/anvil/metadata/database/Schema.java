package dev.anvil.metadata.database;

import java.util.Arrays;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.migration.JavaMigration;

/**
 * The global and the regional database schema. Versioned migrations create tables and indexes, repeatable ones define
 * the functions, one file per group (ADR 21).
 */
public enum Schema {
    GLOBAL("classpath:db/global"),
    REGIONAL("classpath:db/regional");

    private final String migrations;

    Schema(String migrations) {
        this.migrations = migrations;
    }

    /**
     * Migrates the schema to this release. Replicas that start together are serialized by Flyway's lock. A replica of
     * an older release does not touch the schema, because it would replace the newer functions with its own.
     */
    public void migrate(DataSource dataSource) {
        Flyway flyway = Flyway.configure()
                .dataSource(dataSource)
                .locations(migrations)
                .javaMigrations(javaMigrations())
                .load();
        if (!isLater(flyway.info())) {
            flyway.migrate();
        }
    }

    private JavaMigration[] javaMigrations() {
        return this == GLOBAL ? new JavaMigration[] {new ShortPolicyMigration()} : new JavaMigration[0];
    }

    private static boolean isLater(MigrationInfoService schema) {
        return Arrays.stream(schema.applied())
                .anyMatch(migration -> migration.getState() == MigrationState.FUTURE_SUCCESS);
    }
}
