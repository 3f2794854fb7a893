package dev.anvil.metadata.database;

import java.sql.SQLException;

/** Lets requests wait for the end of a failover instead of failing. Only {@code anvil up} has such a bean. */
@FunctionalInterface
public interface PrimaryWait {
    /** The number of a server that the nodes do not elect. */
    int NOT_ELECTED = 0;

    PrimaryWait NONE = () -> NOT_ELECTED;

    /**
     * Returns a number that changes with the primary, as soon as one serves.
     *
     * @throws NoPrimaryException if none has served for some seconds
     */
    int awaitPrimary() throws SQLException;
}
