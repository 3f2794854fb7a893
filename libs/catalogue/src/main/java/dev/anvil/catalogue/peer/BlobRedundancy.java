package dev.anvil.catalogue.peer;

import dev.anvil.catalogue.redundancy.BlobCount;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.metadata.v1.CensusGroup;
import dev.anvil.metadata.v1.CensusGroup.Condition;
import dev.anvil.metadata.v1.GetCensusResponse;
import java.util.function.Predicate;

/** Adds up the groups of a census. A blob is the content of an object or of one of its parts. */
public record BlobRedundancy(GetCensusResponse census) {
    /**
     * Returns what every stored blob survives at least, and every new one that gets all its shards. This also holds
     * during a count, when it may be too low.
     */
    public Tolerance survives() {
        return CensusProtoConverter.tolerance(census.getSurvives());
    }

    public boolean isCounting() {
        return census.getCountedShare() < 1;
    }

    /** Returns the blobs that lack a shard, including the unreadable ones. */
    public BlobCount degraded() {
        return count(group -> group.getCondition() != Condition.COMPLETE);
    }

    public BlobCount in(Condition condition) {
        return count(group -> group.getCondition() == condition);
    }

    public BlobCount count(Predicate<CensusGroup> filter) {
        return census.getHistogramList().stream()
                .filter(filter)
                .map(group -> new BlobCount(group.getBlobs(), group.getBytes()))
                .reduce(BlobCount.ZERO, BlobCount::plus);
    }
}
