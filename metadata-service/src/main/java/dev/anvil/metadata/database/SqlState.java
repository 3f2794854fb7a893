package dev.anvil.metadata.database;

import java.sql.SQLException;
import java.util.Objects;

/** Error codes of PostgreSQL. */
public final class SqlState {
    /** A lock was held for too long. Spring has no exception for it. */
    public static final String LOCK_TIMEOUT = "55P03";

    /** The transaction was rolled back, because a file could not be extended. */
    public static final String DISK_FULL = "53100";

    /** The transaction was rolled back, so that another one can continue. */
    static final String DEADLOCK = "40P01";

    private SqlState() {}

    /** Returns whether the connection has failed, or the server has ended the session. */
    static boolean isLostSession(SQLException failure) {
        String state = of(failure);
        return state.startsWith("08") || state.startsWith("57P");
    }

    /** Returns an empty string if the failure did not come from PostgreSQL. */
    public static String of(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql) {
                return Objects.requireNonNullElse(sql.getSQLState(), "");
            }
        }
        return "";
    }
}
