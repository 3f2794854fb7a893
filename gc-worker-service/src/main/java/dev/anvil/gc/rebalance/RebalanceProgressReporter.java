package dev.anvil.gc.rebalance;

import dev.anvil.catalogue.rebalancing.RangeProgress;
import dev.anvil.catalogue.rebalancing.UnfinishedBlobRange;
import dev.anvil.model.task.RebalanceRangeId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalLong;

/** Reports the progress of one range to the catalogue, and learns from the answers whether to continue. */
final class RebalanceProgressReporter {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** The speed is the average of the last one to two such periods. */
    private static final Duration SPEED_PERIOD = Duration.ofMinutes(5);

    private record Mark(Instant at, long movedBytes) {}

    private final RebalanceCatalogue catalogue;
    private final RebalanceRangeId range;
    private final InstantSource clock;
    private OptionalLong remainingBytes = OptionalLong.empty();
    private long movedBytes;
    private long failedBlobs;
    private Mark reported;
    private Mark previousPeriod;
    private Mark currentPeriod;

    RebalanceProgressReporter(RebalanceCatalogue catalogue, RebalanceRangeId range, InstantSource clock) {
        this.catalogue = catalogue;
        this.range = range;
        this.clock = clock;
        this.reported = new Mark(clock.instant(), 0);
        this.previousPeriod = reported;
        this.currentPeriod = reported;
    }

    /** Starts the count for a scan that is expected to write this many bytes. */
    void startMoving(long bytes) {
        remainingBytes = OptionalLong.of(bytes);
        previousPeriod = new Mark(clock.instant(), movedBytes);
        currentPeriod = previousPeriod;
    }

    void endMoving() {
        remainingBytes = OptionalLong.of(0);
    }

    /** Counts a planned relocation, whether it has succeeded or not. */
    void count(long bytes, boolean moved) {
        remainingBytes = OptionalLong.of(Math.max(0, remainingBytes.orElse(0) - bytes));
        movedBytes += moved ? bytes : 0;
    }

    void setFailedBlobs(long blobs) {
        failedBlobs = blobs;
    }

    long movedBytes() {
        return movedBytes;
    }

    /** Returns false if the answer says that the rebalancing is paused or the range is finished. */
    boolean reportIfDue(boolean waiting) {
        return Duration.between(reported.at(), clock.instant()).abs().compareTo(INTERVAL) < 0
                || report(waiting, false).filter(open -> !open.paused()).isPresent();
    }

    /** The catalogue adds up the speeds of all unfinished ranges, so one that waits for its next turn has none. */
    void reportInterruption() {
        startMoving(remainingBytes.orElse(0));
        var _ = report(false, false);
    }

    void reportEnd() {
        endMoving();
        var _ = report(false, true);
    }

    private Optional<UnfinishedBlobRange> report(boolean waiting, boolean finished) {
        Mark now = new Mark(clock.instant(), movedBytes);
        if (currentPeriod.at().plus(SPEED_PERIOD).isBefore(now.at())) {
            previousPeriod = currentPeriod;
            currentPeriod = now;
        }
        long millis =
                Math.max(1, Duration.between(previousPeriod.at(), now.at()).toMillis());
        long speed = (movedBytes - previousPeriod.movedBytes()) * 1_000 / millis;
        RangeProgress progress = new RangeProgress(
                movedBytes - reported.movedBytes(), remainingBytes, speed, failedBlobs, waiting, finished);
        reported = now;
        return catalogue.report(range, progress);
    }
}
