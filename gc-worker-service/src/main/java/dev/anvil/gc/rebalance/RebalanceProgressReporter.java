package dev.anvil.gc.rebalance;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.metadata.v1.RebalancingCatalogueGrpc.RebalancingCatalogueBlockingStub;
import dev.anvil.metadata.v1.ReportRangeRequest;
import dev.anvil.metadata.v1.ReportRangeResponse;
import dev.anvil.model.task.RebalanceRangeId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.OptionalLong;

/** Reports the progress of one range to the catalogue, and learns from the answers whether to continue. */
final class RebalanceProgressReporter {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** The speed is the average of the last one to two such periods. */
    private static final Duration SPEED_PERIOD = Duration.ofMinutes(5);

    private record Mark(Instant at, long movedBytes) {}

    private final RebalancingCatalogueBlockingStub catalogue;
    private final RebalanceRangeId range;
    private final InstantSource clock;
    private OptionalLong remainingBytes = OptionalLong.empty();
    private long movedBytes;
    private long failedBlobs;
    private Mark reported;
    private Mark previousPeriod;
    private Mark currentPeriod;

    RebalanceProgressReporter(RebalancingCatalogueBlockingStub catalogue, RebalanceRangeId range, InstantSource clock) {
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
        return Duration.between(reported.at(), clock.instant()).abs().compareTo(INTERVAL) < 0 || report(waiting, false);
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

    /** Returns whether the work should continue. */
    private boolean report(boolean waiting, boolean finished) {
        Mark now = new Mark(clock.instant(), movedBytes);
        if (currentPeriod.at().plus(SPEED_PERIOD).isBefore(now.at())) {
            previousPeriod = currentPeriod;
            currentPeriod = now;
        }
        long millis =
                Math.max(1, Duration.between(previousPeriod.at(), now.at()).toMillis());
        long speed = (movedBytes - previousPeriod.movedBytes()) * 1_000 / millis;
        ReportRangeRequest.Builder progress = ReportRangeRequest.newBuilder()
                .setPass(range.pass())
                .setRange(range.number())
                .setMovedBytes(movedBytes - reported.movedBytes())
                .setBytesPerSecond(speed)
                .setFailedBlobs(failedBlobs)
                .setWaiting(waiting)
                .setFinished(finished);
        remainingBytes.ifPresent(progress::setRemainingBytes);
        reported = now;
        ReportRangeResponse response = callOnce(() -> catalogue.reportRange(progress.build()));
        return response.getOpen() && !response.getPaused();
    }
}
