package dev.anvil.model;

import java.util.Collection;

/**
 * Summarizes a set of shards, in any order, by their number and the sum of their hashes (ADR 76). Clients cannot choose
 * ids, so two different sets have the same summary with a probability of about 2^-64.
 */
public record ShardSummary(long count, long hash) {
    public static final ShardSummary EMPTY = new ShardSummary(0, 0);

    public static ShardSummary of(Collection<ShardId> shards) {
        ShardSummary summary = EMPTY;
        for (ShardId shard : shards) {
            summary = summary.plus(shard, true);
        }
        return summary;
    }

    /** With a corrupt shard, the summary differs both from that with the intact shard and from that without it. */
    public ShardSummary plus(ShardId shard, boolean intact) {
        long mixed =
                mix(mix(shard.value().getMostSignificantBits()) + shard.value().getLeastSignificantBits());
        return new ShardSummary(count + 1, hash + (intact ? mixed : ~mixed));
    }

    /** The finalizer of <a href="https://doi.org/10.1145/2714064.2660195">SplitMix64</a>. */
    private static long mix(long value) {
        long mixed = (value ^ value >>> 30) * 0xbf58_476d_1ce4_e5b9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94d0_49bb_1331_11ebL;
        return mixed ^ mixed >>> 31;
    }
}
