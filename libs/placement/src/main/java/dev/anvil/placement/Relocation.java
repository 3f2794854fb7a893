package dev.anvil.placement;

import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import java.util.Map;
import java.util.Optional;

/**
 * New drives for shards of a blob.
 *
 * @param scheme the scheme of the blob afterwards. If it is another one, every slot has a target
 * @param targets the drives by slot; the other slots keep their shards
 * @param obstacle why shards that need a new drive have no target
 */
public record Relocation(Goal goal, RedundancyScheme scheme, Map<Integer, DriveId> targets, Optional<String> obstacle) {
    public Relocation {
        targets = Map.copyOf(targets);
    }

    public Relocation(Goal goal, RedundancyScheme scheme, Map<Integer, DriveId> targets) {
        this(goal, scheme, targets, Optional.empty());
    }

    /** Returns the bytes that are written to drives for a blob of this length. */
    public long bytes(long blobLength) {
        return targets.size() * scheme.shardBytes(blobLength);
    }
}
