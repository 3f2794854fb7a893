package dev.anvil.metadata.rpc;

import dev.anvil.metadata.database.DatabaseOutageClassifier;
import dev.anvil.metadata.database.DatabaseSpaceGuard;
import dev.anvil.metadata.database.SqlState;
import dev.anvil.runtime.database.NoPrimaryException;
import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.failure.RefusalReason;
import io.grpc.StatusException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.annotation.Order;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.grpc.server.exception.GrpcExceptionHandler;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.stereotype.Component;

/**
 * Converts database failures to gRPC statuses. If a database is unavailable or busy, the request itself was valid, but
 * it is unknown whether it was executed.
 */
@Component
@Order(0)
final class GrpcDatabaseExceptionHandler implements GrpcExceptionHandler {
    /** Raised by the functions of the schema if a change would overwrite a locked version. */
    private static final String VERSION_LOCKED = "AN001";

    private final DatabaseSpaceGuard space;

    GrpcDatabaseExceptionHandler(DatabaseSpaceGuard space) {
        this.space = space;
    }

    @Override
    public @Nullable StatusException handleException(Throwable failure) {
        return switch (failure) {
            case DataAccessException e when SqlState.DISK_FULL.equals(SqlState.of(e)) -> diskFull(e);
            case RuntimeException e when DatabaseOutageClassifier.caused(e) -> unavailable(e);
            case ConcurrencyFailureException e -> conflict(e);
            case UncategorizedSQLException e -> sqlFailure(e);
            default -> null;
        };
    }

    private static @Nullable StatusException sqlFailure(UncategorizedSQLException failure) {
        return switch (SqlState.of(failure)) {
            case VERSION_LOCKED -> GrpcStatusConverter.toStatus(RefusalReason.OBJECT_LOCKED.failure());
            case SqlState.LOCK_TIMEOUT -> conflict(failure);
            default -> null;
        };
    }

    /** Deletions may still succeed, if additions no longer use the space that becomes free. */
    private StatusException diskFull(Exception failure) {
        space.noteFailure();
        return GrpcStatusConverter.toStatus(
                RefusalReason.STORAGE_FULL.failure("the file system of the databases is full", failure));
    }

    private static StatusException conflict(Exception failure) {
        return GrpcStatusConverter.toStatus(
                RefusalReason.CONFLICT.failure("another request changed the same data: try again", failure));
    }

    private static StatusException unavailable(Exception failure) {
        return GrpcStatusConverter.toStatus(
                NestedExceptionUtils.getRootCause(failure) instanceof NoPrimaryException noPrimary
                        ? RefusalReason.NO_PRIMARY.failure(String.valueOf(noPrimary.getMessage()), failure)
                        : RefusalReason.CATALOGUE_AWAY.failure(
                                "the database of the catalogue is not reachable: try again", failure));
    }
}
