package dev.anvil.metadata.database;

import com.zaxxer.hikari.HikariDataSource;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.database.PrimaryWait;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * A connection pool that fails immediately while its database does not respond. Otherwise every request would wait for
 * its own timeout when a server hangs or its machine disappears, and all threads would soon be waiting. A separate
 * connection checks the database with a short time limit, up to twice a second.
 */
final class FailFastDataSource extends DelegatingDataSource implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FailFastDataSource.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    /** The setting is unknown to servers that {@code anvil up} does not manage. */
    private static final String HEALTH_QUERY = "select current_setting('anvil.disk_full', true) = 'on'";

    private static final Duration IDLE_CHECK_INTERVAL = Duration.ofSeconds(2);

    /** A new primary has cold caches, and gets the sessions and the waiting requests of all nodes at once. */
    private static final Duration MAX_REFILL = Duration.ofSeconds(8);

    /** Most background tasks become due during a switch. Requests get the first sessions and the processor. */
    private static final Duration HEAD_START_OF_REQUESTS = Duration.ofSeconds(1);

    private final HikariDataSource pool;
    private final WriteGuardedDataSource connections;
    private final StandbyBarrier barrier;
    private final PrimaryWait primary;
    private final UnpooledConnectionFactory healthCheckConnections;
    private final DatabaseWait wait;
    private final BooleanSupplier starting;
    private final LongSupplier nanoTime;
    private final BackgroundTask healthCheck;
    /** The open connection of the health check. */
    private volatile @Nullable Connection checked;

    private volatile boolean reachable = true;
    private volatile String lastFailure = "";
    private volatile int primaryNumber;
    private volatile long primaryChangedNanos;
    private volatile boolean full;
    private volatile boolean usedSinceCheck = true;

    /** Why the last check found no primary, or empty. */
    private volatile String whyNoPrimary = "";

    /** The number of the primary that did not answer the last check. Guarded by this. */
    private int suspectedPrimary = PrimaryWait.NOT_ELECTED;

    /**
     * @param connections the source of the pool's connections
     * @param healthCheckConnections connections for the health check, with a short socket timeout
     * @param wait used for connections that are requested during the start of the service
     */
    FailFastDataSource(
            HikariDataSource pool,
            WriteGuardedDataSource connections,
            StandbyBarrier barrier,
            PrimaryWait primary,
            UnpooledConnectionFactory healthCheckConnections,
            DatabaseWait wait,
            BooleanSupplier starting,
            LongSupplier nanoTime) {
        super(pool);
        this.pool = pool;
        this.connections = connections;
        this.barrier = barrier;
        this.primary = primary;
        this.healthCheckConnections = healthCheckConnections;
        this.wait = wait;
        this.starting = starting;
        this.nanoTime = nanoTime;
        this.healthCheck = new BackgroundTask(pool.getPoolName() + "-database-check", this::check).unlisted();
        healthCheck.start();
    }

    @Override
    public Connection getConnection() throws SQLException {
        if (starting.getAsBoolean()) {
            return wait.retryUntilReachable(this::borrow);
        }
        if (!usedSinceCheck) {
            usedSinceCheck = true;
        }
        for (int attempt = 0; ; attempt++) {
            int number = awaitPrimary();
            if (number != PrimaryWait.NOT_ELECTED && BackgroundTask.isCaller()) {
                yieldToRequests();
            }
            if (!reachable) {
                throw new SQLTransientConnectionException("the " + pool.getPoolName() + " database is not reachable");
            }
            long began = nanoTime.getAsLong();
            try {
                return borrow();
            } catch (SQLException e) {
                boolean isSwitch = attempt <= pool.getMaximumPoolSize() && mayBeSwitchOfPrimary(e, number, began);
                if (!isSwitch && !(e instanceof SQLTransientConnectionException && isRefilling())) {
                    throw e;
                }
            }
        }
    }

    /**
     * A primary ends its sessions a moment before this node learns of the switch. The broken connections of the pool
     * would use up the retries of a client in that moment.
     */
    private boolean mayBeSwitchOfPrimary(SQLException failure, int number, long beganNanos) throws SQLException {
        boolean hasWaited =
                TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - beganNanos) >= pool.getConnectionTimeout() / 2;
        return number != PrimaryWait.NOT_ELECTED
                && ((SqlState.isLostSession(failure) && !hasWaited) || awaitPrimary() != number);
    }

    private void yieldToRequests() throws SQLException {
        try {
            TimeUnit.NANOSECONDS.sleep(HEAD_START_OF_REQUESTS.toNanos() - (nanoTime.getAsLong() - primaryChangedNanos));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLTransientConnectionException("the wait for a connection was interrupted", e);
        }
    }

    private boolean isRefilling() {
        return primaryNumber != PrimaryWait.NOT_ELECTED
                && nanoTime.getAsLong() - primaryChangedNanos < MAX_REFILL.toNanos();
    }

    int awaitPrimary() throws SQLException {
        int number = primary.awaitPrimary();
        if (number != primaryNumber) {
            changePrimary(number);
        }
        return number;
    }

    /** The connections of the pool led to the previous primary, and each would fail one request. */
    private synchronized void changePrimary(int number) {
        if (number != primaryNumber) {
            pool.getHikariPoolMXBean().softEvictConnections();
            setReachable(true);
            primaryChangedNanos = nanoTime.getAsLong();
            primaryNumber = number;
        }
    }

    private Connection borrow() throws SQLException {
        Connection connection = pool.getConnection();
        barrier.passIfNecessary(connection);
        return connection;
    }

    /** Other templates would take a commit that no standby has confirmed for a success. */
    JdbcTemplate statements() {
        return barrier.statements(this);
    }

    /** Other managers would take a commit that no standby has confirmed for a success. */
    PlatformTransactionManager transactions() {
        return barrier.transactions(this);
    }

    /** Returns whether the last check succeeded. */
    boolean isReachable() {
        return reachable;
    }

    /** Returns the message of the {@link NoPrimaryException} with which the last check failed, or an empty text. */
    String whyNoPrimary() {
        return whyNoPrimary;
    }

    int primaryNumber() {
        return primaryNumber;
    }

    /** Returns whether the server has reported that its file system is nearly full. */
    boolean isFull() {
        return full;
    }

    @Override
    public void close() {
        healthCheck.stop();
        close(checked);
        pool.close();
    }

    /** Returns the pause until the next check. */
    private Duration check() {
        // The members of the catalogue watch an elected primary themselves.
        boolean needsWatching = usedSinceCheck && primaryNumber == PrimaryWait.NOT_ELECTED;
        Duration interval = needsWatching || !reachable ? CHECK_INTERVAL : IDLE_CHECK_INTERVAL;
        usedSinceCheck = false;
        int number;
        try {
            number = awaitPrimary();
            whyNoPrimary = "";
        } catch (SQLException e) {
            whyNoPrimary = String.valueOf(e.getMessage());
            lastFailure = whyNoPrimary;
            setReachable(false);
            return CHECK_INTERVAL;
        }
        Connection answering = answeringConnection(checked);
        checked = answering;
        noteCheck(number, answering != null);
        if (answering != null) {
            replaceReadOnlyConnections();
        }
        if (!healthCheck.isRunning()) {
            close(answering);
        }
        return answering == null ? CHECK_INTERVAL : interval;
    }

    /** An elected primary must fail two checks, because the first one may have met the beginning of a switch. */
    private synchronized void noteCheck(int number, boolean answered) {
        boolean isCertain = answered || number == PrimaryWait.NOT_ELECTED || number == suspectedPrimary;
        if (isCertain && number == primaryNumber) {
            setReachable(answered);
        }
        suspectedPrimary = answered ? PrimaryWait.NOT_ELECTED : number;
    }

    private void replaceReadOnlyConnections() {
        try {
            if (connections.shouldReplaceConnections()) {
                pool.getHikariPoolMXBean().softEvictConnections();
            }
        } catch (SQLException e) {
            LOG.debug("Cannot check the database: {}: {}", pool.getPoolName(), e.getMessage());
        }
    }

    /**
     * Runs the health query and returns the connection that answered, or null. A broken connection does not prove that
     * the database is down, since it may have been restarted. Therefore a new connection is tried before the database
     * counts as down.
     */
    private @Nullable Connection answeringConnection(@Nullable Connection open) {
        if (open != null && responds(open)) {
            return open;
        }
        try {
            Connection connection = healthCheckConnections.open();
            return responds(connection) ? connection : null;
        } catch (SQLException e) {
            lastFailure = String.valueOf(e.getMessage());
            return null;
        }
    }

    /** Closes the connection if it does not answer. */
    private boolean responds(Connection connection) {
        try (var statement = connection.createStatement();
                var answer = statement.executeQuery(HEALTH_QUERY)) {
            full = answer.next() && answer.getBoolean(1);
            barrier.passIfNecessary(connection);
            return true;
        } catch (SQLException e) {
            lastFailure = String.valueOf(e.getMessage());
            close(connection);
            return false;
        }
    }

    private void setReachable(boolean nowReachable) {
        if (nowReachable != reachable && healthCheck.isRunning()) {
            if (nowReachable) {
                LOG.info("Database is reachable again: {}", pool.getPoolName());
            } else {
                LOG.warn(
                        "Database is not reachable; requests are rejected until it is: {}: {}",
                        pool.getPoolName(),
                        lastFailure);
            }
        }
        reachable = nowReachable;
    }

    private static void close(@Nullable Connection connection) {
        if (connection != null) {
            try {
                connection.close();
            } catch (SQLException e) {
                LOG.debug("Cannot close a database connection: {}", e.getMessage());
            }
        }
    }
}
