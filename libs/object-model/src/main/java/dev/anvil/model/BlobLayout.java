package dev.anvil.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The catalogue's description of a blob, which is sufficient to read it.
 *
 * @param unitBytes the size of a unit in full stripes; units of the last stripe are shorter
 * @param shards the shards by position in the stripe, data first. Shards that were not written or are lost are absent
 */
public record BlobLayout(
        BlobId blob, long length, RedundancyScheme scheme, int unitBytes, Map<Integer, ShardPlacement> shards) {
    /** The maximum size of a unit that storage nodes accept. */
    public static final int MAX_UNIT_BYTES = 1024 * 1024;

    public BlobLayout {
        if (length < 0) {
            throw new IllegalArgumentException("blob " + blob + " has the negative length " + length);
        }
        if (unitBytes < 1 || unitBytes > MAX_UNIT_BYTES) {
            throw new IllegalArgumentException("blob " + blob + " has units of " + unitBytes
                    + " bytes; the size must be from 1 to " + MAX_UNIT_BYTES);
        }
        shards = Map.copyOf(shards);
        for (int slot : shards.keySet()) {
            if (slot < 0 || slot >= scheme.shards()) {
                throw new IllegalArgumentException("blob " + blob + " of " + scheme + " has no slot " + slot);
            }
        }
    }

    public Optional<ShardPlacement> shard(int slot) {
        return Optional.ofNullable(shards.get(slot));
    }

    /** Returns the drives by slot. */
    public Map<Integer, DriveId> drives() {
        Map<Integer, DriveId> drives = new TreeMap<>();
        shards.forEach((slot, shard) -> drives.put(slot, shard.drive()));
        return drives;
    }

    public Set<Integer> slotsOf(Predicate<ShardPlacement> filter) {
        Map<Integer, ShardPlacement> matching = new TreeMap<>(shards);
        matching.values().removeIf(filter.negate());
        return matching.keySet();
    }

    public BlobLayout withShards(Map<Integer, ShardPlacement> others) {
        return new BlobLayout(blob, length, scheme, unitBytes, others);
    }

    public BlobLayout without(Set<Integer> slots) {
        Map<Integer, ShardPlacement> rest = new TreeMap<>(shards);
        rest.keySet().removeAll(slots);
        return withShards(rest);
    }

    /** Returns the positions that must be repaired, in ascending order. */
    public List<Integer> missingSlots() {
        List<Integer> missing = new ArrayList<>();
        for (int slot = 0; slot < scheme.shards(); slot++) {
            if (!shards.containsKey(slot)) {
                missing.add(slot);
            }
        }
        return missing;
    }
}
