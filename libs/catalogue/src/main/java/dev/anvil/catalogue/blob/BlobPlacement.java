package dev.anvil.catalogue.blob;

import dev.anvil.model.BlobId;
import dev.anvil.model.ShardPlacement;
import java.util.Map;

/**
 * The locations of a blob's shards.
 *
 * @param slots the number of positions in the stripe
 * @param shards the shards by position, without missing ones
 */
public record BlobPlacement(BlobId blob, int slots, Map<Integer, ShardPlacement> shards) {
    public BlobPlacement {
        shards = Map.copyOf(shards);
    }
}
