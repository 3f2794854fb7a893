package dev.anvil.storage.rpc;

import dev.anvil.model.DriveId;
import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.failure.ServiceFailure.Kind;
import dev.anvil.storage.engine.StorageFailure;
import dev.anvil.storage.v1.Failed;
import dev.anvil.storage.v1.ShardFailure;
import io.grpc.StatusException;
import java.util.concurrent.CompletionException;

/** Converts failures of the engine to messages in a stream, or to the status of a call. */
final class StorageFailureMapping {
    private StorageFailureMapping() {}

    static Failed toMessage(StorageFailure failure) {
        return Failed.newBuilder()
                .setFailure(codeOf(failure))
                .setMessage(failure.message())
                .build();
    }

    static StatusException toStatus(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return GrpcStatusConverter.toStatus(cause instanceof StorageFailure known ? status(known) : failure);
    }

    /** The reason in the status is the code of the contract. */
    static ServiceFailure status(StorageFailure failure) {
        if (failure instanceof StorageFailure.CatalogueRolledBack) {
            return RefusalReason.EPOCH_WENT_BACK.failure(failure.message(), failure);
        }
        ShardFailure code = codeOf(failure);
        return new ServiceFailure(kindOf(code), code.name(), failure.message(), failure);
    }

    static ServiceFailure unknownDrive(DriveId drive) {
        ShardFailure code = ShardFailure.SHARD_FAILURE_DRIVE_UNKNOWN;
        return new ServiceFailure(
                kindOf(code),
                code.name(),
                "this node does not have drive " + drive + "; it may be loading, or have been moved or rejected");
    }

    private static ShardFailure codeOf(StorageFailure failure) {
        return switch (failure) {
            case StorageFailure.ShardNotFound _ -> ShardFailure.SHARD_FAILURE_SHARD_UNKNOWN;
            case StorageFailure.ShardCorrupt _ -> ShardFailure.SHARD_FAILURE_CORRUPT;
            case StorageFailure.UnitCorrupt _ -> ShardFailure.SHARD_FAILURE_CORRUPT;
            case StorageFailure.ShardRefused _ -> ShardFailure.SHARD_FAILURE_OUT_OF_ORDER;
            case StorageFailure.ShardNotOpen _ -> ShardFailure.SHARD_FAILURE_EXPIRED;
            case StorageFailure.DriveBusy _ -> ShardFailure.SHARD_FAILURE_DRIVE_BUSY;
            case StorageFailure.DriveFull _ -> ShardFailure.SHARD_FAILURE_DRIVE_FULL;
            case StorageFailure.DriveFailed _ -> ShardFailure.SHARD_FAILURE_DRIVE_FAILED;
            case StorageFailure.DriveForeign _ -> ShardFailure.SHARD_FAILURE_DRIVE_FOREIGN;
            case StorageFailure.CatalogueRolledBack _ -> ShardFailure.SHARD_FAILURE_UNSPECIFIED;
            case StorageFailure.DriveRefused _ -> ShardFailure.SHARD_FAILURE_DRIVE_FAILED;
        };
    }

    private static Kind kindOf(ShardFailure code) {
        return switch (code) {
            case SHARD_FAILURE_DRIVE_UNKNOWN, SHARD_FAILURE_SHARD_UNKNOWN -> Kind.NOT_FOUND;
            case SHARD_FAILURE_DRIVE_FAILED -> Kind.UNAVAILABLE;
            case SHARD_FAILURE_DRIVE_FULL, SHARD_FAILURE_DRIVE_BUSY -> Kind.EXHAUSTED;
            case SHARD_FAILURE_DRIVE_FOREIGN, SHARD_FAILURE_OUT_OF_ORDER, SHARD_FAILURE_EXPIRED -> Kind.PRECONDITION;
            case SHARD_FAILURE_CORRUPT, SHARD_FAILURE_UNSPECIFIED, UNRECOGNIZED -> Kind.INTERNAL;
        };
    }
}
