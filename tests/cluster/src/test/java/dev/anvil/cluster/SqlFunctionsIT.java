package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.metadata.database.Schema;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * PostgreSQL resolves the names in a PL/pgSQL statement only when it is executed. The extension
 * <a href="https://github.com/okbob/plpgsql_check">plpgsql_check</a> does so for all of them, and its warnings count as
 * errors here. Functions in plain SQL are checked when they are created.
 */
@RunsIn(Level.CI)
class SqlFunctionsIT {
    private static final String FINDINGS = """
            select concat(proname, ', line ', lineno, ': ', message)
            from pg_proc p
            join pg_language l on l.oid = prolang and lanname = 'plpgsql'
            left join pg_trigger t on t.tgfoid = p.oid
            cross join checker.plpgsql_check_function_tb(
                p.oid, coalesce(tgrelid, 0), oldtable => tgoldtable, newtable => tgnewtable,
                fatal_errors => false, extra_warnings => false)
            where pronamespace = 'public'::regnamespace
                -- The check takes literals such as '{}' and 'infinity' for texts.
                and not (level = 'warning' and coalesce(detail, '') ~ '^cast "text" value to "(.*]|timestamp.*)" type')
            order by 1""";

    private static final String MISTAKES = """
            create table example (id integer);
            create function bad_call() returns void language plpgsql as $$ begin perform misspelled(); end $$;
            create function bad_trigger() returns trigger language plpgsql
            as $$ begin new.id := old.missing; return new; end $$;
            create trigger bad before update on example for each row execute function bad_trigger()""";

    @Test
    void checkFindsNoMistakeExceptThoseThatTheTestAdds(@TempDir Path folder) {
        assumeTrue(PostgresServer.isInstalled(), "PostgreSQL is not installed: run .ci/install");
        try (PostgresServer server =
                PostgresServer.create(folder.resolve("postgres")).start()) {
            assumeTrue(
                    !server.ask("select name from pg_available_extensions where name = 'plpgsql_check'")
                            .isEmpty(),
                    "plpgsql_check is not installed: run .ci/install");
            for (Schema schema : Schema.values()) {
                String name = "anvil_" + schema.name().toLowerCase(Locale.ROOT);
                server.execute("postgres", "create database " + name);
                DataSource database = new DriverManagerDataSource(
                        "jdbc:postgresql://127.0.0.1:" + server.port() + "/" + name, "postgres", "postgres");
                schema.migrate(database);
                server.execute(name, "create schema checker; create extension plpgsql_check schema checker");
                assertThat(findings(database)).as(name).isEmpty();

                server.execute(name, MISTAKES);
                assertThat(findings(database))
                        .anyMatch(finding -> finding.startsWith("bad_call") && finding.contains("misspelled"))
                        .anyMatch(finding -> finding.startsWith("bad_trigger") && finding.contains("missing"));
            }
        }
    }

    private static List<String> findings(DataSource database) {
        return JdbcClient.create(database)
                .sql(FINDINGS)
                .query((row, _) -> row.getString(1))
                .list();
    }
}
