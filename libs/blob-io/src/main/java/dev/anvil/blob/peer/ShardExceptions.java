package dev.anvil.blob.peer;

import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.model.DriveId;
import dev.anvil.model.FailureMessage;
import dev.anvil.storage.v1.Failed;
import dev.anvil.storage.v1.SocketStatus;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts the failure codes of storage nodes. */
final class ShardExceptions {
    private static final Metadata.Key<String> REASON =
            Metadata.Key.of("anvil-reason", Metadata.ASCII_STRING_MARSHALLER);
    private static final String PREFIX = "SHARD_FAILURE_";

    private ShardExceptions() {}

    static ShardException of(DriveId drive, Failed failed) {
        // A newer node may report a failure that this release does not know.
        ShardFailure failure = named(failed.getFailure().name()).orElse(ShardFailure.UNREACHABLE);
        return new ShardException(failure, "drive " + drive + ": " + failed.getMessage());
    }

    static ShardException of(DriveId drive, Status status, @Nullable Metadata trailers) {
        String description = status.getDescription();
        return new ShardException(
                failure(status, trailers == null ? null : trailers.get(REASON)),
                "drive " + drive + ": " + status.getCode() + (description == null ? "" : ", " + description));
    }

    static ShardException of(DriveId drive, SocketStatus status) {
        Metadata trailers = new Metadata();
        trailers.put(REASON, status.getReason());
        return of(drive, Status.fromCodeValue(status.getCode()).withDescription(status.getDescription()), trailers);
    }

    static ShardException of(DriveId drive, IOException broken) {
        return new ShardException(
                ShardFailure.UNREACHABLE, "drive " + drive + ": " + FailureMessage.of(broken), broken);
    }

    private static Optional<ShardFailure> named(String reason) {
        return Arrays.stream(ShardFailure.values())
                .filter(failure -> reason.equals(failure.name()) || reason.equals(PREFIX + failure.name()))
                .findFirst();
    }

    private static ShardFailure failure(Status status, @Nullable String reason) {
        return Optional.ofNullable(reason).flatMap(ShardExceptions::named).orElseGet(() -> switch (status.getCode()) {
            case NOT_FOUND -> ShardFailure.SHARD_UNKNOWN;
            case DATA_LOSS -> ShardFailure.CORRUPT;
            case RESOURCE_EXHAUSTED -> ShardFailure.DRIVE_BUSY;
            default -> ShardFailure.UNREACHABLE;
        });
    }
}
