package dev.anvil.catalogue.blob;

import dev.anvil.model.BlobId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import java.util.Map;
import java.util.Set;

/**
 * The locations of a blob's shards.
 *
 * @param slots the number of positions in the stripe
 * @param shards the shards by position, without missing ones
 * @param reported the shards that were reported as damaged or missing, and are not repaired yet
 */
public record BlobPlacement(BlobId blob, int slots, Map<Integer, ShardPlacement> shards, Set<ShardId> reported) {
    public BlobPlacement {
        shards = Map.copyOf(shards);
        reported = Set.copyOf(reported);
    }
}
