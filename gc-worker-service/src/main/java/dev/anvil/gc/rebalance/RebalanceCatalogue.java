package dev.anvil.gc.rebalance;

import dev.anvil.catalogue.rebalancing.RangeProgress;
import dev.anvil.catalogue.rebalancing.UnfinishedBlobRange;
import dev.anvil.model.task.RebalanceRangeId;
import dev.anvil.placement.RebalanceDrive;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The state of the rebalancing in the catalogue, and the traffic that determines its pace. */
public interface RebalanceCatalogue {
    /** Starts a pass if the last one is finished, and it was for other drives or is older than {@code repeat}. */
    Pass startIfDue(long drivesHash, Duration repeat, long rangeBlobs);

    /** Does the same, but also replaces an unfinished pass of that age. */
    Pass restartIfDue(long drivesHash, Duration repeat, long rangeBlobs);

    /** Returns whether the census has complete blobs that would not survive the loss of a node. */
    boolean hasConcentratedBlobs();

    /** Returns whether there are such blobs although the drives are in three or more nodes. */
    default boolean hasExposedBlobs(List<RebalanceDrive> drives) {
        return drives.stream().map(RebalanceDrive::node).distinct().count() > 2 && hasConcentratedBlobs();
    }

    /** Creates the task for a range, unless it exists already. */
    void requestTask(RebalanceRangeId range);

    /** Returns empty if the range is finished or belongs to an earlier pass. */
    Optional<UnfinishedBlobRange> report(RebalanceRangeId range, RangeProgress progress);

    /** Returns what all gateways of the region have served since this time. */
    Traffic trafficSince(Instant start);

    /** The current pass. */
    record Pass(List<RebalanceRangeId> openRanges, long remainingBytes, long failedBlobs, boolean paused) {}

    /** Requests for objects and listings, with their bytes in both directions. */
    record Traffic(long requests, long bytes) {}
}
