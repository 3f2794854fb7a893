package dev.anvil.metadata.rpc;

import com.google.protobuf.Timestamp;
import dev.anvil.api.v1.ChangeOptions;
import dev.anvil.api.v1.SnapshotSchedule;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.attribute.RetentionMode;
import dev.anvil.metadata.history.BucketSnapshotStore;
import dev.anvil.metadata.history.ChangeRequest;
import dev.anvil.model.Author;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads and validates the arguments of the calls for the history. */
final class HistoryArguments {
    private HistoryArguments() {}

    static @Nullable Author author(String id) {
        try {
            return Author.parse(id);
        } catch (IllegalArgumentException e) {
            throw ServiceFailure.invalid(String.valueOf(e.getMessage()));
        }
    }

    static BucketSnapshotStore.Schedule schedule(SnapshotSchedule message) {
        return new BucketSnapshotStore.Schedule(
                duration(message.getEvery()), duration(message.getKeep()), message.getLocked());
    }

    /** Throws for a restriction of a later release, which must not be ignored. */
    static List<ChangeRequest.Restriction> restrictions(ChangeOptions options) {
        return options.getRestrictionsList().stream()
                .map(restriction -> ChangeRequest.Restriction.valueOf(restriction.name()))
                .toList();
    }

    static @Nullable Retention retention(ChangeOptions options) {
        return options.hasRetainUntil()
                ? new Retention(
                        options.getComplianceMode() ? RetentionMode.COMPLIANCE : RetentionMode.GOVERNANCE,
                        instant(options.getRetainUntil()))
                : null;
    }

    /** Whole seconds are sufficient for all times and durations that clients set. */
    static Instant instant(Timestamp message) {
        return Instant.ofEpochSecond(Math.clamp(message.getSeconds(), 0, Instant.MAX.getEpochSecond()));
    }

    static Duration duration(com.google.protobuf.Duration message) {
        return Duration.ofSeconds(message.getSeconds());
    }
}
