package dev.anvil.metadata.database;

import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.PermissionDeniedDataAccessException;
import org.springframework.dao.RecoverableDataAccessException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.transaction.TransactionException;

/** Recognizes failures that have nothing to do with the request. */
public final class DatabaseOutageClassifier {
    /** Raised by a standby server, or by one that is not yet the primary. */
    private static final String READ_ONLY = "25006";

    private static final String INSUFFICIENT_PRIVILEGE = "42501";

    private DatabaseOutageClassifier() {}

    /** Returns whether the request failed because the database is unreachable or busy. */
    public static boolean caused(Throwable failure) {
        return switch (failure) {
            case ConcurrencyFailureException _ -> false;
            case UncategorizedSQLException e -> READ_ONLY.equals(SqlState.of(e));
            case PermissionDeniedDataAccessException e -> isOnReadOnlyDisk(e);
            case DataAccessResourceFailureException _ -> true;
            case TransientDataAccessException _ -> true;
            case RecoverableDataAccessException _ -> true;
            case TransactionException _ -> true;
            default -> false;
        };
    }

    /** PostgreSQL reports this with the code of a missing privilege, so only the message tells them apart. */
    private static boolean isOnReadOnlyDisk(PermissionDeniedDataAccessException failure) {
        return INSUFFICIENT_PRIVILEGE.equals(SqlState.of(failure))
                && String.valueOf(failure.getMostSpecificCause().getMessage()).contains("Read-only file system");
    }
}
