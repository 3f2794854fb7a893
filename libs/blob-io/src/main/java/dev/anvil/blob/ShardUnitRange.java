package dev.anvil.blob;

import dev.anvil.model.ShardPlacement;

/**
 * A range of units of one shard, at least one.
 *
 * @param unitBytes the length of the first one, or 0 if the caller does not know it
 */
public record ShardUnitRange(ShardPlacement shard, int firstStripe, int stripes, int unitBytes) {
    public ShardUnitRange(ShardPlacement shard, int firstStripe, int stripes) {
        this(shard, firstStripe, stripes, 0);
    }

    public ShardUnitRange {
        if (firstStripe < 0 || stripes < 1) {
            throw new IllegalArgumentException("invalid range of stripes: " + stripes + " from " + firstStripe);
        }
    }
}
