package dev.anvil.postgres.database;

import dev.anvil.datafolder.EnvFile;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.crypto.AesGcm;
import dev.anvil.model.crypto.Hashes;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.runtime.database.DatabaseSessionNames;
import dev.anvil.runtime.setting.PostgresUrl;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The state of a {@link DatabaseMove}, on which the command and all nodes agree. It is in the database {@code postgres}
 * of the included server, so it is replicated with the catalogue. Only the session that holds the lock commits or
 * undoes a move, and a failover ends that session.
 */
final class MoveSource implements AutoCloseable {
    private static final String WATCHER = "anvil-move-watcher";
    private static final String LOCK = "hashtext('anvil_move')";
    private static final String LOCK_NOT_AVAILABLE = "55P03";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** @param problem why the node cannot use the new server, or empty */
    record NodeCheck(String node, String problem) {}

    private final DatabaseUrls urls;
    private final PostgresSession session;

    MoveSource(DatabaseUrls urls) throws SQLException {
        this.urls = urls;
        // A session cannot close its own database.
        this.session =
                PostgresSession.open(PostgresServerUrl.parse(urls.global()).of("postgres"));
    }

    /** The command waits for the check of each such session. */
    void markAsWatcher() throws SQLException {
        session.setTimeout(TIMEOUT);
        session.execute("set application_name = '" + WATCHER + "'");
    }

    /** Waits for a node that is undoing the previous move. The lock ends with the session. */
    void lock() throws SQLException {
        try {
            session.execute("set lock_timeout = '10s'; select pg_advisory_lock(" + LOCK + ")");
        } catch (SQLException e) {
            if (LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
                throw new CommandFailure("another move of the databases is running", e);
            }
            throw e;
        }
    }

    boolean tryLock() throws SQLException {
        return session.isTrue("pg_try_advisory_lock(" + LOCK + ")");
    }

    boolean isStarted() throws SQLException {
        return session.isTrue("to_regclass('database_move') is not null");
    }

    void start(DatabaseUrls targets) throws SQLException {
        byte[] text = new EnvFile(targets.variables()).render().getBytes(StandardCharsets.UTF_8);
        session.execute("""
                begin;
                create table database_move (targets bytea, paused timestamptz, committed boolean);
                create table database_move_check (pid integer, node text, problem text)""");
        session.update("insert into database_move values (?, null, false)", (Object)
                AesGcm.encrypt(key(), new byte[0], text, new SecureRandom()));
        session.execute("commit");
    }

    DatabaseUrls targets() throws SQLException {
        byte[] encrypted = session.rows("select targets from database_move", (row, _) -> row.getBytes(1))
                .getFirst();
        String text = new String(AesGcm.decrypt(key(), new byte[0], encrypted).orElseThrow(), StandardCharsets.UTF_8);
        return DatabaseUrls.of(EnvFile.parse(text).values()).orElseThrow();
    }

    /** The copies on the drives must not show the password of the new server. */
    private byte[] key() {
        String password = PostgresUrl.parse("URL", urls.global()).password();
        return Hashes.hmacSha256(password.getBytes(StandardCharsets.UTF_8), "anvil-database-move");
    }

    boolean hasReported() throws SQLException {
        return session.isTrue("exists (select from database_move_check where pid = pg_backend_pid())");
    }

    void report(NodeCheck check) throws SQLException {
        session.update(
                "insert into database_move_check values (pg_backend_pid(), ?, ?)", check.node(), check.problem());
    }

    /** Returns the checks of the running nodes, or empty until each node and metadata service has one. */
    Optional<List<NodeCheck>> checks() throws SQLException {
        List<NodeCheck> checks = session.rows(
                "select node, problem from database_move_check join pg_stat_activity using (pid) order by node",
                (row, _) -> new NodeCheck(row.getString(1), row.getString(2)));
        long expected = session.number("""
                select greatest(1, max(sessions)) from (
                    select count(*) as sessions from pg_stat_activity where application_name in ('%s', '%s')
                    group by datname) as counted""".formatted(WATCHER, DatabaseSessionNames.HEALTH_CHECK));
        return Optional.of(checks).filter(_ -> checks.size() >= expected);
    }

    /** Closes the databases for their clients. This outlasts a restart and a failover. */
    void pause() throws SQLException {
        session.execute("update database_move set paused = now()");
        allowConnections(false);
    }

    private void allowConnections(boolean allowed) throws SQLException {
        for (String url : urls.both()) {
            String database = PostgresServerUrl.parse(url).database();
            session.execute("alter database " + database + " allow_connections " + allowed);
        }
    }

    void endSessionsExcept(List<Long> processIds) throws SQLException {
        session.execute("select pg_terminate_backend(pid) from pg_stat_activity"
                + " where datname <> current_database() and pid not in ("
                + processIds.stream().map(String::valueOf).collect(Collectors.joining(", ")) + ")");
    }

    void commit() throws SQLException {
        session.execute("update database_move set committed = true");
    }

    /** A commit whose session was ended is visible before a standby has it. This write waits for the standby. */
    boolean isCommitted() throws SQLException {
        return isStarted()
                && !session.column("update database_move set committed = true where committed returning 1")
                        .isEmpty();
    }

    /** Takes the lock from a command that hangs, so that it can no longer commit. */
    void endCommandIfPausedFor(Duration limit) throws SQLException {
        if (session.isTrue("exists (select from database_move where paused < now() - interval '" + limit + "')")) {
            endCommands("datname = current_database()");
        }
    }

    private void endCommands(String condition) throws SQLException {
        session.execute("select pg_terminate_backend(pid, 5000) from pg_stat_activity where application_name = '"
                + PostgresSession.NAME + "' and " + condition);
    }

    /** Reverts a move that was not committed. The caller holds the lock. */
    void undo() throws SQLException, InterruptedException {
        // A statement of a killed command continues, with its locks, and a stopped command could continue later.
        endCommands("datname <> current_database()");
        allowConnections(true);
        for (String url : urls.both()) {
            try (PostgresSession database = PostgresSession.open(url)) {
                // Shows that the new session leads to the primary on which this one has the lock.
                session.execute("select");
                ChangeLogTriggers.remove(database);
            }
        }
        session.execute("drop table if exists database_move, database_move_check");
    }

    @Override
    public void close() throws SQLException {
        session.close();
    }
}
