package dev.anvil.placement;

import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import java.util.Map;

/**
 * New drives for shards of a blob.
 *
 * @param scheme the scheme of the blob afterwards. If it is another one, every slot has a target
 * @param targets the drives by slot; the other slots keep their shards
 */
public record Relocation(RedundancyScheme scheme, Map<Integer, DriveId> targets) {
    public Relocation {
        targets = Map.copyOf(targets);
    }

    /** Returns the bytes that are written to drives for a blob of this length. */
    public long bytes(long blobLength) {
        return targets.size() * scheme.shardBytes(blobLength);
    }
}
