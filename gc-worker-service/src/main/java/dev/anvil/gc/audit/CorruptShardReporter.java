package dev.anvil.gc.audit;

import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardInspector;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.runtime.background.BackgroundTask;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Reports the corrupt shards of this worker's drives, so that they are repaired. Runs apart from the
 * {@link PlacementAudit}, which can take hours.
 */
@Component
final class CorruptShardReporter {
    private static final Logger LOG = LoggerFactory.getLogger(CorruptShardReporter.class);

    /**
     * A corrupt shard stays on the drive until it is deleted, long after it was reconstructed elsewhere, so it is not
     * reported again every few seconds.
     */
    private static final Duration REPORT_AGAIN_AFTER = Duration.ofMinutes(10);

    private record CorruptionReport(List<ShardId> shards, Instant at) {}

    private final Map<DriveId, CorruptionReport> lastReports = new HashMap<>();
    private final ShardPlacementClient placements;
    private final ShardInspector inspector;
    private final Supplier<Set<DriveId>> ownDrives;
    private final InstantSource clock;

    CorruptShardReporter(
            ShardPlacementClient placements,
            ShardInspector inspector,
            Supplier<Set<DriveId>> driveAssignment,
            InstantSource clock) {
        this.placements = placements;
        this.inspector = inspector;
        this.ownDrives = driveAssignment;
        this.clock = clock;
    }

    void reportCorruptShards() {
        // The catalogue compares each epoch with its own, so equal ones are sent once in a round.
        Set<Long> notedEpochs = new HashSet<>();
        ownDrives.get().forEach(drive -> report(drive, notedEpochs));
    }

    private void report(DriveId drive, Set<Long> notedEpochs) {
        try {
            ShardInspector.Report report = inspector.report(drive);
            if (!notedEpochs.contains(report.epoch())) {
                placements.noteSeenEpoch(drive, report.epoch());
                notedEpochs.add(report.epoch());
            }
            List<ShardId> corrupt = report.corrupt();
            CorruptionReport last = lastReports.get(drive);
            Instant now = clock.instant();
            boolean mustReport = last == null
                    || !last.shards().equals(corrupt)
                    || last.at().plus(REPORT_AGAIN_AFTER).isBefore(now);
            if (!corrupt.isEmpty() && mustReport) {
                placements.noteBroken(drive, corrupt, "reported by the drive");
                lastReports.put(drive, new CorruptionReport(corrupt, now));
            }
        } catch (ShardException e) {
            LOG.debug("Cannot read the damaged shards of drive {}: {}", drive, e.getMessage());
        } catch (RuntimeException e) {
            BackgroundTask.noteFailure(e);
            LOG.warn("Cannot record the state of drive {}; will be retried", drive, e);
        }
    }
}
