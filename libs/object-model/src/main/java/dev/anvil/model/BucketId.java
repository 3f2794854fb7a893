package dev.anvil.model;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a bucket in the catalogue. A bucket that is deleted and created again gets a new id.
 *
 * @param at set for the bucket as it was at a point in time, which can only be read
 */
public record BucketId(UUID value, @Nullable PointInTime at) {
    public BucketId(UUID value) {
        this(value, null);
    }

    public static BucketId create() {
        return new BucketId(UUID.randomUUID());
    }

    public BucketId at(PointInTime past) {
        return new BucketId(value, past);
    }

    @Override
    public String toString() {
        return at == null ? value.toString() : value + PointInTime.SEPARATOR + at;
    }
}
