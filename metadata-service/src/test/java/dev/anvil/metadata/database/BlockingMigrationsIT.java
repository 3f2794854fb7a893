package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.flywaydb.core.api.MigrationInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Refuses a migration that would block writes for a time that grows with the catalogue. It runs each script on empty
 * tables, and asks PostgreSQL which of them were scanned and locked.
 */
@RunsIn(Level.CI)
class BlockingMigrationsIT {
    /** All other tables count as large, so that a new one is not forgotten. */
    private static final String SMALL_TABLES = "{backup,backup_status,bucket,catalogue,census,region,setting,tenant}";

    private static final String TABLES = """
            select array_agg(oid)::text from pg_class
            where relnamespace = 'public'::regnamespace and relname <> all (?::name[])
                and oid not in (select indexrelid from pg_index where indrelid::regclass::text = any (?::text[]))""";

    /** Row locks count too, because an update keeps them until its transaction ends. */
    private static final String SCANNED_UNDER_LOCK = """
            select 'blocks writes while it scans ' || large::regclass from unnest(?::oid[]) as large
            where pg_stat_get_xact_numscans(large) > 0 and exists (
                select from pg_locks where pid = pg_backend_pid() and relation = any (?::oid[])
                    and mode not in ('AccessShareLock', 'ShareUpdateExclusiveLock'))""";

    private static final Pattern CONCURRENT = Pattern.compile("(?i)\\bconcurrently\\b");
    private static final Pattern REPEATABLE =
            Pattern.compile("(create (unique )?index concurrently if not|drop index concurrently if) exists");

    private static final DataSource EXAMPLE = TestPostgres.empty().dataSource();

    @ParameterizedTest
    @EnumSource
    void noMigrationBlocksWritesToALargeTable(Schema schema) throws Exception {
        DataSource database = TestPostgres.empty().dataSource();
        String folder = "src/main/resources/db/" + schema.name().toLowerCase(Locale.ROOT);
        MigrationInfo[] scripts = new Migrator("filesystem:" + folder)
                .flyway(database)
                .load()
                .info()
                .pending();
        assertThat(scripts).isNotEmpty();
        for (MigrationInfo script : scripts) {
            assertThat(problems(database, Files.readString(Path.of(folder, script.getScript()))))
                    .as("%s: see docs/development/compatibility.md", script.getScript())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | create index on large (b)
            false | create index on part (a)
            false | alter table large alter b type bigint
            false | alter table large alter b set not null
            false | alter table large add c uuid default gen_random_uuid()
            false | alter table large add check (b > 1)
            false | update large set b = 1 where a > 0
            false | alter table bucket add c text; alter table large validate constraint positive
            false | create index concurrently i on part (b)
            true  | create index concurrently if not exists i on part (b)
            true  | create index on large (a)
            true  | alter table large add c integer default 1
            true  | alter table large add check (b > 1) not valid
            true  | alter table large validate constraint positive
            true  | create index on bucket (a)
            true  | create table added (a integer primary key)
            """)
    void checkTellsHarmlessScriptsFromOthers(boolean harmless, String script) throws SQLException {
        new JdbcTemplate(EXAMPLE).execute("""
                drop table if exists large, bucket;
                create table bucket (a integer);
                create table large (a integer, b integer) partition by list (a);
                create table part partition of large default;
                create index on part (a);
                alter table large add constraint positive check (b > 0) not valid""");

        assertThat(problems(EXAMPLE, script).isEmpty()).isEqualTo(harmless);
    }

    /** Applies the script in a new session, whose counters begin at zero. */
    private static List<String> problems(DataSource database, String script) throws SQLException {
        try (Connection connection = database.getConnection()) {
            JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            String code = script.replaceAll("--.*", "").strip();
            if (CONCURRENT.matcher(code).find()) {
                List<String> statements = List.of(code.split(";\\s*"));
                statements.forEach(jdbc::execute);
                return statements.stream()
                        .filter(statement -> !REPEATABLE.matcher(statement).lookingAt())
                        .map(statement -> "cannot be repeated after an interruption: " + statement)
                        .toList();
            }
            String all = jdbc.queryForObject(TABLES, String.class, "{}", "{}");
            String large = jdbc.queryForObject(TABLES, String.class, SMALL_TABLES, SMALL_TABLES);
            connection.setAutoCommit(false);
            jdbc.execute(script);
            List<String> problems = jdbc.query(SCANNED_UNDER_LOCK, (row, _) -> row.getString(1), large, all);
            connection.commit();
            return problems;
        }
    }
}
