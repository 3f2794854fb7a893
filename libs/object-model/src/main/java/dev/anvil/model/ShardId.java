package dev.anvil.model;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * Identifies a shard. Every shard that is written gets a new id. The id contains the time of its creation, by which the
 * rules on commits and sweeps are judged (docs/PROTOCOL.md, rules C and S).
 */
public record ShardId(UUID value) implements Comparable<ShardId> {
    /** The number of ids that a blob can derive for its own shards. */
    public static final int MAX_DERIVED_IDS = 4096;

    public ShardId {
        TimeOrderedUuid.requireVersion7(value, "a shard id");
    }

    public static ShardId create(Instant created) {
        return new ShardId(TimeOrderedUuid.create(created));
    }

    /**
     * Derives an id from the id of the blob: the shard's number replaces the twelve bits that a UUIDv7 reserves for a
     * counter. The catalogue can therefore find the blob of a shard without an index of all shards. The shard gets the
     * creation time of its blob, which is never later than its real one, so the sweep's age limits stay safe.
     */
    public static ShardId of(BlobId blob, int number) {
        if (number < 0 || number >= MAX_DERIVED_IDS) {
            throw new IllegalArgumentException(
                    "a shard number must be from 0 to " + (MAX_DERIVED_IDS - 1) + ", not " + number);
        }
        UUID id = blob.value();
        return new ShardId(new UUID(withoutNumber(id) | number, id.getLeastSignificantBits()));
    }

    /** Returns the id after which a listing of the shards from this time on begins, or empty for the beginning. */
    public static Optional<ShardId> lastBefore(long millis) {
        return millis <= 0 ? Optional.empty() : Optional.of(new ShardId(new UUID((millis - 1) << 16 | 0x7fff, -1)));
    }

    /** Returns whether this id was derived from the id of the blob. */
    public boolean isOf(BlobId blob) {
        UUID id = blob.value();
        return value.getLeastSignificantBits() == id.getLeastSignificantBits()
                && withoutNumber(value) == withoutNumber(id);
    }

    /** Returns the upper half of the id, with zeros instead of the shard's number. */
    private static long withoutNumber(UUID id) {
        return id.getMostSignificantBits() & -MAX_DERIVED_IDS;
    }

    public Instant createdAt() {
        return TimeOrderedUuid.creationTime(value);
    }

    @Override
    public int compareTo(ShardId other) {
        return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
