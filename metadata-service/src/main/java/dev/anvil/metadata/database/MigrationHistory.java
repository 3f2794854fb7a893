package dev.anvil.metadata.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32;
import javax.sql.DataSource;
import org.flywaydb.core.api.FlywayException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * The last execution of each migration, as Flyway records it. If the history of a database equals that of this release,
 * a start does not need Flyway (ADR 57). Any difference is left for Flyway to judge.
 */
record MigrationHistory(Set<Execution> executions) {
    record Execution(String script, @Nullable Integer checksum, boolean applied) {}

    static MigrationHistory read(DataSource database) {
        Set<Execution> executions = new HashSet<>();
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            if (hasTable(statement)) {
                try (ResultSet rows = statement.executeQuery("""
                        select distinct on (script) script, checksum, success and type <> 'DELETE'
                        from flyway_schema_history order by script, installed_rank desc""")) {
                    while (rows.next()) {
                        executions.add(
                                new Execution(rows.getString(1), rows.getObject(2, Integer.class), rows.getBoolean(3)));
                    }
                }
            }
        } catch (SQLException e) {
            throw new FlywayException("cannot read the version of the database: " + e.getMessage(), e);
        }
        return new MigrationHistory(executions);
    }

    private static boolean hasTable(Statement statement) throws SQLException {
        try (ResultSet table = statement.executeQuery("""
                select where to_regclass(quote_ident(current_schema()) || '.flyway_schema_history') is not null""")) {
            return table.next();
        }
    }

    /** Returns the history of a database to which exactly these migrations have been applied. */
    static MigrationHistory after(String location) {
        Set<Execution> executions = new HashSet<>();
        try {
            for (Resource script : new PathMatchingResourcePatternResolver(MigrationHistory.class.getClassLoader())
                    .getResources(location + "/*.sql")) {
                executions.add(new Execution(Objects.requireNonNull(script.getFilename()), checksum(script), true));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the migrations in " + location, e);
        }
        return new MigrationHistory(executions);
    }

    /** Flyway's checksum leaves out the line breaks. */
    private static int checksum(Resource script) throws IOException {
        CRC32 checksum = new CRC32();
        new String(script.getContentAsByteArray(), StandardCharsets.UTF_8)
                .lines()
                .forEach(line -> checksum.update(line.getBytes(StandardCharsets.UTF_8)));
        return (int) checksum.getValue();
    }

    /** Returns the checksum of the first migration. */
    Optional<Integer> baseline() {
        return executions.stream()
                .filter(execution -> execution.script().startsWith("V1__"))
                .findAny()
                .map(Execution::checksum);
    }

    boolean hasVersionsAfterBaseline() {
        return executions.stream()
                        .filter(execution -> execution.script().startsWith("V"))
                        .count()
                > 1;
    }

    boolean isEmpty() {
        return executions.isEmpty();
    }
}
