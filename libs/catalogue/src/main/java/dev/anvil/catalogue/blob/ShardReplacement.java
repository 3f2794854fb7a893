package dev.anvil.catalogue.blob;

import dev.anvil.model.BlobLayout;
import java.util.Set;

/**
 * New shards for a live blob.
 *
 * @param shards some shards with the scheme of the blob, or all shards with another one
 * @param lostSlots the slots whose former shards are left to the sweep. The other replaced shards are reclaimed
 * @param needsSpace whether those are deleted even if a backup refers to them
 */
public record ShardReplacement(BlobLayout shards, int placementVersion, Set<Integer> lostSlots, boolean needsSpace) {
    public ShardReplacement {
        lostSlots = Set.copyOf(lostSlots);
        if (shards.shards().isEmpty()) {
            throw new IllegalArgumentException("no new shards are given for blob " + shards.blob());
        }
    }
}
