package dev.anvil.postgres.database;

import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;

/** Triggers that record each deleted and inserted row of the source during a move. An update is one of each. */
final class ChangeLogTriggers {
    /**
     * Removes the changes of all transactions that the current snapshot contains. The condition is always true, and
     * selects the index: the table keeps the size that it reached during the copy, and the last steps must be short.
     */
    static final String DROP_CHANGES = "delete from anvil_change_log.change where added >= -1";

    static final String TAKE_CHANGES = DROP_CHANGES + " returning table_name, added, row_text";

    private static final String CREATE = """
            create schema anvil_change_log;
            create table anvil_change_log.change (table_name text not null, added integer not null, row_text text not null);
            create index on anvil_change_log.change (added);
            create function anvil_change_log.record_change() returns trigger language plpgsql as $$
            begin
                if tg_op <> 'INSERT' then insert into anvil_change_log.change values (tg_argv[0], -1, old::text); end if;
                if tg_op <> 'DELETE' then insert into anvil_change_log.change values (tg_argv[0], 1, new::text); end if;
                return null;
            end $$""";

    /** Requests wait while a statement waits for a lock. Autovacuum gives way after {@code deadlock_timeout}. */
    private static final String SHORT_WAITS = "set lock_timeout = '400ms'; set deadlock_timeout = '100ms'";

    private static final Set<String> LOCK_FAILURES = Set.of("55P03", "40P01");
    private static final Retry WHILE_LOCKED = Retry.of(
            "trigger",
            RetryConfig.custom()
                    .maxAttempts(60)
                    .waitDuration(Duration.ofMillis(500))
                    .retryOnException(failure -> failure instanceof SQLException e
                            && LOCK_FAILURES.contains(String.valueOf(e.getSQLState())))
                    .build());

    private ChangeLogTriggers() {}

    static void install(PostgresSession source) throws SQLException, InterruptedException {
        source.execute(CREATE);
        for (CopiedTable table : CopiedTable.allOf(source)) {
            changeTable(
                    source,
                    "create trigger anvil_change_log after insert or update or delete on %1$s".formatted(table.name())
                            + " for each row execute function anvil_change_log.record_change('" + table.name() + "')");
        }
    }

    static void remove(PostgresSession source) throws SQLException, InterruptedException {
        for (String table :
                source.column("select tgrelid::regclass from pg_trigger where tgname = 'anvil_change_log'")) {
            changeTable(source, "drop trigger anvil_change_log on " + table);
        }
        source.execute("drop schema if exists anvil_change_log cascade");
    }

    /** Locks one table at a time, because locks on several would deadlock with the transactions of requests. */
    private static void changeTable(PostgresSession source, String statement)
            throws SQLException, InterruptedException {
        source.execute(SHORT_WAITS);
        try {
            Retry.decorateCheckedRunnable(WHILE_LOCKED, () -> source.execute(statement))
                    .run();
        } catch (SQLException | InterruptedException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError("the statement throws no other exception", e);
        }
        source.execute("reset lock_timeout");
    }
}
