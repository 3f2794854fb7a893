package dev.anvil.metadata.database;

import dev.anvil.runtime.log.StartupWaitLog;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.PostgresUrl;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.flywaydb.core.api.FlywayException;
import org.springframework.dao.TransientDataAccessResourceException;

/**
 * Repeats a database operation during the startup until the database is reachable, without a time limit. Wrong
 * credentials or a failing statement end the startup immediately, because a retry would not help.
 */
final class DatabaseWait {
    @FunctionalInterface
    interface Operation<T> {
        T execute() throws SQLException;
    }

    private static final String CONNECTION_FAILURES = "08";

    /** The server answered but requires an unsupported authentication method. */
    private static final String CONNECTION_REJECTED = "08004";

    /**
     * The server is shutting down, recovering, starting, out of connections, or a standby that has not been promoted
     * yet, or the database is closed while it is moved.
     */
    private static final Set<String> UNAVAILABLE_STATES = Set.of("57P01", "57P02", "57P03", "53300", "25006", "55000");

    private final String variable;
    private final PostgresUrl address;
    private final InstantSource clock;

    DatabaseWait(String variable, PostgresUrl address, InstantSource clock) {
        this.variable = variable;
        this.address = address;
        this.clock = clock;
    }

    /** @throws InvalidSettingException if the database answers and rejects the operation */
    <T> T retryUntilReachable(Operation<T> operation) {
        try {
            return attempt(operation);
        } catch (TransientDataAccessResourceException e) {
            return await(operation, e);
        }
    }

    private <T> T await(Operation<T> operation, Exception firstFailure) {
        StartupWaitLog wait = new StartupWaitLog("PostgreSQL at " + address + " (" + variable + ")", clock);
        wait.failed(reason(firstFailure));
        Supplier<T> repeated = () -> wait.await(
                () -> attempt(operation), TransientDataAccessResourceException.class::isInstance, DatabaseWait::reason);
        try {
            // On SIGTERM, Spring can end the startup only while the main thread waits without a time limit, as in
            // join().
            return CompletableFuture.supplyAsync(repeated, Thread::startVirtualThread)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof InvalidSettingException exception ? exception : e;
        }
    }

    private <T> T attempt(Operation<T> operation) {
        try {
            return operation.execute();
        } catch (SQLException | FlywayException e) {
            requireUnavailable(e);
            throw new TransientDataAccessResourceException("the database is not available", e);
        }
    }

    /** Ends the startup unless the failure means that the database is unavailable. */
    private void requireUnavailable(Exception failure) {
        if (!isUnavailable(failure)) {
            InvalidSettingException exception = new InvalidSettingException(
                    variable,
                    address + ", which rejects the connection (" + reason(failure) + ")",
                    "check that the database exists, that the user and password are correct, and that the user owns the database");
            exception.initCause(failure);
            throw exception;
        }
    }

    private static boolean isUnavailable(Exception failure) {
        String state = SqlState.of(failure);
        return UNAVAILABLE_STATES.contains(state)
                || (state.startsWith(CONNECTION_FAILURES) && !state.equals(CONNECTION_REJECTED))
                || (state.isEmpty() && failure instanceof SQLTransientConnectionException);
    }

    /** The first line of the root cause's message. */
    static String reason(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String message = root.getMessage() == null ? root.toString() : root.getMessage();
        return message.lines().findFirst().orElse("").strip();
    }
}
