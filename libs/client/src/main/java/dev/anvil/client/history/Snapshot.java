package dev.anvil.client.history;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A named point in time of a bucket.
 *
 * @param lockedUntil null if the snapshot was never locked
 * @param expires null unless a schedule has created the snapshot
 * @param bucketName the name by which S3 clients read the snapshot; empty if it would be too long
 */
public record Snapshot(
        String name,
        Instant created,
        @Nullable Instant lockedUntil,
        @Nullable Instant expires,
        String bucketName) {
    public boolean isLockedAt(Instant time) {
        return lockedUntil != null && lockedUntil.isAfter(time);
    }

    static Snapshot of(dev.anvil.api.v1.Snapshot message) {
        return new Snapshot(
                message.getName(),
                TimeProtoConverter.instant(message.getCreated()),
                TimeProtoConverter.instantIf(message.hasLockedUntil(), message.getLockedUntil()),
                TimeProtoConverter.instantIf(message.hasExpires(), message.getExpires()),
                message.getBucketName());
    }
}
