package dev.anvil.metadata.database;

import com.zaxxer.hikari.SQLExceptionOverride;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLWarning;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * Keeps answers from resting on a commit that the synchronous standbys have not confirmed, and that a failover could
 * therefore undo.
 *
 * <p>PostgreSQL hides a commit while it waits for its standbys. But the commit becomes visible without them if the
 * server restarts, if a standby is promoted, or if the wait is cancelled or its session terminated. A read, a repeated
 * request or a decision to delete shards could then rely on it, because they write nothing and so wait for nothing.
 *
 * <p>The barrier is a commit without an effect. Standbys receive the log in order, so its confirmation includes all
 * earlier commits. The first connection to a run of the server passes it, which covers restarts and failovers. Further
 * ones neither wake the disks of the standbys nor wait for them. After a cancelled wait or a lost session, it must be
 * passed again before any connection is used. Without synchronous standbys it writes nothing.
 */
final class StandbyBarrier {
    /** The state {@code transaction_resolution_unknown}, which counts as a failure of the connection. */
    private static final String UNKNOWN_OUTCOME = "08007";

    /** The source of the warning about a cancelled wait. Its text depends on the language of the server. */
    private static final String WAITING_ROUTINE = "SyncRepWaitForLSN";

    /** The defaults of a server, a database or a user could skip the wait, or hide the warning. */
    private static final String SESSION_SETTINGS = """
            set client_min_messages = warning;
            select set_config('synchronous_commit', 'on', false)
            where current_setting('synchronous_commit') not in ('on', 'remote_apply')""";

    /**
     * A session that waits for a standby does not notice that its client has left. The lock lets only one of them wait,
     * so that repeated attempts do not use up the connections of the server.
     */
    private static final String BARRIER = """
            do $$ begin
                if pg_is_in_recovery() then
                    raise read_only_sql_transaction using message = 'the server is a standby';
                elsif current_setting('synchronous_standby_names') <> '' then
                    set local lock_timeout = '2s';
                    perform pg_advisory_xact_lock(hashtext('anvil_standby_barrier'));
                    perform pg_logical_emit_message(true, 'anvil', ''::text);
                end if;
            exception when lock_not_available then
                raise transaction_resolution_unknown
                    using message = 'the synchronous standbys do not confirm commits: see pg_stat_replication';
            end $$""";

    private static final String HAS_PASSED = """
            select from pg_locks
            where locktype = 'advisory' and (classid, objid, objsubid) = (0, %s, 2) and mode = 'ShareLock'""";

    /** The sessions behind this barrier share an advisory lock with this key. No lock survives a restart. */
    private final int key = new SecureRandom().nextInt(Integer.MAX_VALUE);

    private final AtomicLong unknownOutcomes = new AtomicLong();

    /** How many of the unknown outcomes preceded a barrier that was passed. */
    private final AtomicLong confirmedOutcomes = new AtomicLong();

    /** Returns a source of connections that have passed the barrier. */
    DataSource guard(DataSource server) {
        return new DelegatingDataSource(server) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                executeOrClose(connection, SESSION_SETTINGS);
                if (!executeOrClose(connection, HAS_PASSED.formatted(key))) {
                    pass(connection);
                }
                executeOrClose(connection, "select pg_advisory_lock_shared(0, " + key + ")");
                return connection;
            }
        };
    }

    /** Passes the barrier if an unconfirmed commit may have become visible. A failure closes the connection. */
    void passIfNecessary(Connection connection) throws SQLException {
        if (confirmedOutcomes.get() < unknownOutcomes.get()) {
            pass(connection);
        }
    }

    private void pass(Connection connection) throws SQLException {
        long preceding = unknownOutcomes.get();
        executeOrClose(connection, BARRIER);
        confirmedOutcomes.accumulateAndGet(preceding, Math::max);
    }

    /** Returns whether the first result has a row. */
    private boolean executeOrClose(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            boolean hasRow = statement.execute(sql) && statement.getResultSet().next();
            requireCompleteWait(statement.getWarnings());
            return hasRow;
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /** Returns the hook with which a pool reports the failures of its connections. */
    SQLExceptionOverride lostSessionListener() {
        return new SQLExceptionOverride() {
            @java.lang.Override
            public SQLExceptionOverride.Override adjudicate(SQLException failure) {
                if (SqlState.isLostSession(failure)) {
                    unknownOutcomes.incrementAndGet();
                }
                return SQLExceptionOverride.Override.CONTINUE_EVICT;
            }
        };
    }

    /** Returns a template whose statements fail if their wait for the standbys is cancelled. */
    JdbcTemplate statements(DataSource pool) {
        return new JdbcTemplate(pool) {
            @Override
            protected void handleWarnings(Statement statement) throws SQLException {
                requireCompleteWait(statement.getWarnings());
            }
        };
    }

    /** Returns a manager whose transactions fail if their wait for the standbys is cancelled. */
    @SuppressWarnings("serial") // It is never serialized.
    PlatformTransactionManager transactions(DataSource pool) {
        return new JdbcTransactionManager(pool) {
            @Override
            protected void doCommit(DefaultTransactionStatus status) {
                super.doCommit(status);
                Connection connection = DataSourceUtils.getConnection(pool);
                try {
                    requireCompleteWait(connection.getWarnings());
                } catch (SQLException e) {
                    throw translateException("JDBC commit", e);
                } finally {
                    DataSourceUtils.releaseConnection(connection, pool);
                }
            }
        };
    }

    /** PostgreSQL reports a commit whose wait was cancelled as a success, with a warning. */
    private void requireCompleteWait(@Nullable SQLWarning first) throws SQLException {
        for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
            if (warning instanceof PSQLWarning fromServer
                    && WAITING_ROUTINE.equals(fromServer.getServerErrorMessage().getRoutine())) {
                unknownOutcomes.incrementAndGet();
                throw new SQLException(
                        "the wait for the synchronous standbys was cancelled, so the commit may still be lost",
                        UNKNOWN_OUTCOME);
            }
        }
    }
}
