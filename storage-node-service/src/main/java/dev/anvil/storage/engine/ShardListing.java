package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import java.lang.ref.SoftReference;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Pages through the shards of a drive. The index has no order, so finding a page means scanning all of it. A scan
 * therefore also finds the following pages, and the number of scans for a whole drive does not grow with its size.
 * Shards that are added during a listing may be left out.
 */
final class ShardListing {
    static final int MAX_SCANS = 128;

    private static final Comparator<SealedShard> BY_ID = Comparator.comparing(SealedShard::id);

    private final ShardIndex index;

    /** Soft, because the caller may never ask for the next page. */
    private volatile SoftReference<List<SealedShard>> lastScan = new SoftReference<>(List.of());

    ShardListing(ShardIndex index) {
        this.index = index;
    }

    List<SealedShard> page(@Nullable ShardId after, int limit) {
        List<SealedShard> known = lastScan.get();
        if (known != null && after != null) {
            int position = Collections.binarySearch(known, new SealedShard(after, 0), BY_ID);
            List<SealedShard> page = position < 0 ? List.of() : first(known.subList(position + 1, known.size()), limit);
            if (page.size() == limit) {
                return page;
            }
        }
        lastScan.clear();
        int furtherPages = index.size() / MAX_SCANS / Math.max(1, limit);
        List<SealedShard> found = index.page(after, limit * (1 + furtherPages));
        if (found.size() <= limit) {
            return found;
        }
        lastScan = new SoftReference<>(found);
        return List.copyOf(found.subList(0, limit));
    }

    private List<SealedShard> first(List<SealedShard> shards, int limit) {
        return shards.stream()
                .filter(shard -> index.contains(shard.id()))
                .limit(limit)
                .toList();
    }
}
