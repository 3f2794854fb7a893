package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Shards of which some records cannot be read any more. They stay on the drive until they are deleted, which happens
 * after the shard was reconstructed elsewhere. Their intact units can still be read, which may be needed for the
 * reconstruction.
 */
final class Quarantine {
    /** Further damaged shards are detected again after these were deleted. */
    private static final int MAX_SHARDS = 100_000;

    private final ConcurrentSkipListSet<ShardId> shards = new ConcurrentSkipListSet<>(Comparator.naturalOrder());

    void add(ShardId shard) {
        if (shards.size() < MAX_SHARDS || shards.contains(shard)) {
            shards.add(shard);
        }
    }

    void remove(ShardId shard) {
        if (!shards.isEmpty()) {
            shards.remove(shard);
        }
    }

    boolean contains(ShardId shard) {
        return !shards.isEmpty() && shards.contains(shard);
    }

    int size() {
        return shards.size();
    }

    List<ShardId> first(int limit) {
        return shards.stream().limit(limit).toList();
    }
}
