package dev.anvil.catalogue.redundancy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The failures that the stored blobs of a region survive. A blob is the content of an object or of one of its parts.
 *
 * @param survives what every stored blob survives at least, and every new one that gets all its shards. This also
 *     holds during a count, when it may be too low
 * @param histogram the blobs by what they survive. During a count, it is incomplete or partly outdated
 * @param countedShare the share of the blobs that were counted with the present state of the drives, from 0 to 1
 * @param repairedBlobs the number of blobs that were repaired since there was last nothing to repair
 * @param repairTimeLeft an estimate; empty if nothing is being repaired, or if the rate is not known yet
 */
public record BlobRedundancy(
        Tolerance survives,
        List<Group> histogram,
        double countedShare,
        long repairedBlobs,
        Optional<Duration> repairTimeLeft) {
    /** Whether a blob has all its shards, and otherwise what happens next. The catalogue stores the order. */
    public enum Condition {
        COMPLETE,
        /** A repair is running or will follow. */
        REPAIRING,
        /** The missing shards are on drives that may still return. */
        DRIVE_ABSENT,
        /** No drive can take a new shard, so an operator must add or replace one. */
        NO_TARGET,
        /** Too few shards are available. */
        UNREADABLE
    }

    /** The blobs that have the same tolerance and condition. */
    public record Group(Tolerance survives, Condition condition, BlobCount count) {}

    public BlobRedundancy {
        histogram = List.copyOf(histogram);
    }

    public boolean isCounting() {
        return countedShare < 1;
    }

    /** Returns the blobs that lack a shard, including the unreadable ones. */
    public BlobCount degraded() {
        return count(group -> group.condition() != Condition.COMPLETE);
    }

    public BlobCount in(Condition condition) {
        return count(group -> group.condition() == condition);
    }

    public BlobCount count(Predicate<Group> filter) {
        return histogram.stream().filter(filter).map(Group::count).reduce(BlobCount.ZERO, BlobCount::plus);
    }
}
