package dev.anvil.metadata.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** Opens connections that are read-only unless the check permits writes. */
final class WriteGuardedDataSource extends DelegatingDataSource {
    /** One more than necessary, because a connection may be on its way to the pool while the pool is emptied. */
    private static final int REPLACEMENTS = 2;

    private final DatabaseWritabilityCheck check;
    private final AtomicInteger pendingReplacements = new AtomicInteger();

    WriteGuardedDataSource(DataSource connections, DatabaseWritabilityCheck check) {
        super(connections);
        this.check = check;
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection connection = super.getConnection();
        try {
            if (!check.permitsWrites(connection)) {
                setReadOnly(connection);
            }
            return connection;
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private void setReadOnly(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("set default_transaction_read_only = on");
        }
        pendingReplacements.set(REPLACEMENTS);
    }

    /** Returns whether the pool should replace its connections: some are read-only, and writes are permitted now. */
    boolean shouldReplaceConnections() throws SQLException {
        if (pendingReplacements.get() == 0) {
            return false;
        }
        try (Connection connection = super.getConnection()) {
            if (!check.permitsWrites(connection)) {
                return false;
            }
        }
        pendingReplacements.decrementAndGet();
        return true;
    }
}
