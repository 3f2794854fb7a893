package dev.anvil.gc.reconcile;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.v1.RebalancingCatalogueGrpc.RebalancingCatalogueBlockingStub;
import dev.anvil.metadata.v1.ReportRangeRequest;
import dev.anvil.metadata.v1.ReportRangeResponse;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.task.RebalanceRangeId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the progress of one range to the catalogue, and learns from the answers whether to continue.
 *
 * <p>A <em>pass</em> of the rebalancing divides all blobs into <em>ranges</em>, and {@link RebalanceHandler} works on
 * one range at a time. It begins with the <em>urgent scan</em>, for drains and for blobs that one failure would make
 * unreadable. Then it runs <em>rounds</em> of further scans, until a round moves nothing.
 *
 * <p>The handler counts its moves here, and a report leaves every two seconds. The moved bytes in a report are those
 * since the previous one, whereas the remaining bytes, the speed and the failures are current values. Each answer tells
 * whether the range is still open, is paused, or must wait for more urgent work. The urgent scan continues in any case,
 * and only its position is stored. Not thread-safe.
 */
final class RebalanceProgressReporter {
    private static final Logger LOG = LoggerFactory.getLogger(RebalanceProgressReporter.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** The speed is the average of the last one to two such periods. */
    private static final Duration SPEED_PERIOD = Duration.ofMinutes(5);

    private record Mark(Instant at, long movedBytes) {}

    private final RebalancingCatalogueBlockingStub catalogue;
    private final RebalanceRangeId id;
    private final InstantSource clock;
    private final ReportRangeRequest.Builder progress;
    private ReportRangeResponse range;
    private long movedBytes;
    private long failuresOfScan;
    private String lastFailure = "";
    private Mark reported;
    private Mark previousPeriod;
    private Mark currentPeriod;

    /** Reads the state of the range. */
    RebalanceProgressReporter(RebalancingCatalogueBlockingStub catalogue, RebalanceRangeId id, InstantSource clock) {
        this.catalogue = catalogue;
        this.id = id;
        this.clock = clock;
        this.reported = new Mark(clock.instant(), 0);
        this.previousPeriod = reported;
        this.currentPeriod = reported;
        this.progress = ReportRangeRequest.newBuilder().setPass(id.pass()).setRange(id.number());
        this.range = callOnce(() -> catalogue.reportRange(progress.build()));
    }

    /** Returns the last answer of the catalogue. */
    ReportRangeResponse range() {
        return range;
    }

    /** Returns whether the range is in its urgent scan. */
    boolean isScanning() {
        return !range.getScanAfter().isEmpty();
    }

    boolean mayContinue() {
        return isScanning() || (range.getOpen() && !range.getPaused() && !range.getWaiting());
    }

    void startRound() {
        progress.clearFailedBlobs();
    }

    /** Starts the count for a scan that is expected to write this many bytes. */
    void startMoving(long bytes) {
        progress.setRemainingBytes(bytes);
        failuresOfScan = 0;
        previousPeriod = new Mark(clock.instant(), movedBytes);
        currentPeriod = previousPeriod;
    }

    /** Notes that all moves up to this blob have ended, so that an interrupted urgent scan continues after it. */
    void advanceTo(BlobId position) {
        if (isScanning()) {
            progress.getScanBuilder().setAfter(IdBytesConverter.of(position));
        }
    }

    /** Counts a planned relocation, whether it has succeeded or not. */
    void count(long bytes, boolean moved) {
        progress.setRemainingBytes(Math.max(0, progress.getRemainingBytes() - bytes));
        movedBytes += moved ? bytes : 0;
    }

    void countFailure(String reason, List<DriveId> drainingDrives) {
        lastFailure = reason;
        // The report has the highest count of any scan and not their sum, because several scans of a round may fail for
        // the same blob.
        progress.setFailedBlobs(Math.max(progress.getFailedBlobs(), ++failuresOfScan));
        for (DriveId drive : drainingDrives) {
            if (isScanning()
                    && !progress.getScanBuilder().getDelayedDrivesList().contains(drive.toString())) {
                progress.getScanBuilder().addDelayedDrives(drive.toString()).setObstacle(reason);
            }
        }
    }

    long movedBytes() {
        return movedBytes;
    }

    void reportIfDue() {
        if (Duration.between(reported.at(), clock.instant()).abs().compareTo(INTERVAL) >= 0) {
            report();
        }
    }

    void reportEndOfScan() {
        if (progress.hasRemainingBytes()) {
            progress.setRemainingBytes(0);
        }
        progress.getScanBuilder().clearAfter();
        report();
        progress.clearScan();
    }

    /**
     * Sends the last report of this execution. It has a speed of zero, because the catalogue adds up the speeds of all
     * unfinished ranges, and this range may now wait for its next turn.
     */
    void reportEnd(boolean finished) {
        previousPeriod = new Mark(clock.instant(), movedBytes);
        currentPeriod = previousPeriod;
        progress.setFinished(finished);
        report();
        if (progress.getFailedBlobs() > 0) {
            LOG.warn(
                    "Blobs could not be moved: {} in range {}, such as {}", progress.getFailedBlobs(), id, lastFailure);
        }
        if (movedBytes > 0) {
            LOG.info("Shards were moved: {} bytes in range {}", movedBytes, id);
        }
    }

    private void report() {
        Mark now = new Mark(clock.instant(), movedBytes);
        if (currentPeriod.at().plus(SPEED_PERIOD).isBefore(now.at())) {
            previousPeriod = currentPeriod;
            currentPeriod = now;
        }
        long millis =
                Math.max(1, Duration.between(previousPeriod.at(), now.at()).toMillis());
        progress.setMovedBytes(movedBytes - reported.movedBytes())
                .setBytesPerSecond((movedBytes - previousPeriod.movedBytes()) * 1_000 / millis);
        reported = now;
        range = callOnce(() -> catalogue.reportRange(progress.build()));
    }
}
