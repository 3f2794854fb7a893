package dev.anvil.metadata.invalidation;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.database.UnpooledConnectionFactory;
import dev.anvil.runtime.background.BackgroundTask;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Receives PostgreSQL notifications on a dedicated connection and reconnects when it breaks. Notifications may have
 * been lost in the meantime, so it then reports to all watchers that everything changed.
 */
@GlobalComponent
final class PostgresNotificationListener implements SmartLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresNotificationListener.class);
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RECONNECT_DELAY = Duration.ofMillis(500);

    private final UnpooledConnectionFactory connections;
    private final InvalidationHub hub;
    private final BackgroundTask task =
            new BackgroundTask("change-listener", this::connect).listening().unlisted();
    private volatile @Nullable Connection current;
    private volatile boolean running;
    private volatile boolean broken;

    PostgresNotificationListener(@Global UnpooledConnectionFactory connections, InvalidationHub hub) {
        this.connections = connections;
        this.hub = hub;
    }

    @Override
    public void start() {
        running = true;
        task.start();
    }

    @Override
    public void stop() {
        running = false;
        Connection connection = current;
        if (connection != null) {
            close(connection);
        }
        task.stop();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    private Duration connect() {
        try (Connection connection = connections.open()) {
            current = connection;
            connection.setNetworkTimeout(
                    Runnable::run, (int) POLL_TIMEOUT.multipliedBy(2).toMillis());
            listen(connection);
        } catch (SQLException e) {
            BackgroundTask.noteFailure(e);
            if (running && !broken) {
                broken = true;
                LOG.warn("Connection for change notifications lost; reconnecting: {}", e.toString());
            }
        }
        return RECONNECT_DELAY;
    }

    private void listen(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("listen " + InvalidationNotifier.CHANNEL);
        }
        if (broken) {
            LOG.info("Connection for change notifications restored");
        }
        broken = false;
        hub.broadcast(CacheInvalidation.EVERYTHING);
        PGConnection pgConnection = connection.unwrap(PGConnection.class);
        while (running) {
            PGNotification[] notifications = pgConnection.getNotifications((int) POLL_TIMEOUT.toMillis());
            if (notifications == null || notifications.length == 0) {
                checkConnection(connection);
                continue;
            }
            for (PGNotification notification : notifications) {
                hub.broadcast(CacheInvalidation.decode(notification.getParameter()));
            }
        }
    }

    /** Detects a connection that was lost without an error, on which no notification would ever arrive. */
    private static void checkConnection(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("select 1");
        }
    }

    /** The connection is not used any more, so errors on closing it do not matter. */
    private static void close(Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            LOG.debug("Cannot close the connection for change notifications", e);
        }
    }
}
