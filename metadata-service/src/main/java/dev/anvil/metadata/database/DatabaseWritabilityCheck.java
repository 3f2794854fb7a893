package dev.anvil.metadata.database;

import java.sql.Connection;
import java.sql.SQLException;

/** Examines the server behind each new connection of a pool, which may have been restored from a backup. */
@FunctionalInterface
public interface DatabaseWritabilityCheck {
    /**
     * Returns whether changes can be accepted. If not, the connection is used for reads until a later check succeeds.
     */
    boolean permitsWrites(Connection connection) throws SQLException;
}
