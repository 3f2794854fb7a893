package dev.anvil.gc.audit;

import dev.anvil.gc.lease.LeaseLostException;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link PlacementAudit} on the worker with the lowest id, periodically and as soon as a drive is lost. If two
 * workers both consider their id the lowest, the audit runs twice, which does no harm.
 */
final class PlacementAuditScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(PlacementAuditScheduler.class);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    /** The pause before a failed audit is repeated. */
    private static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    private final PlacementAudit audit;
    private final DrivesInUseReporter lostDriveReporter;
    private final NodeId self;
    private final Supplier<ClusterView> views;
    private final PlacementAuditSettings settings;
    private final InstantSource clock;
    private Instant auditDue;

    PlacementAuditScheduler(
            PlacementAudit audit,
            DrivesInUseReporter lostDriveReporter,
            NodeId self,
            Supplier<ClusterView> views,
            PlacementAuditSettings settings,
            InstantSource clock) {
        this.audit = audit;
        this.lostDriveReporter = lostDriveReporter;
        this.self = self;
        this.views = views;
        this.settings = settings;
        this.clock = clock;
        this.auditDue = clock.instant().plus(settings.every());
    }

    /** Returns the pause between two calls of {@link #runIfDue}. Zero means that the audit is disabled. */
    Duration pause() {
        return settings.every().compareTo(MAX_PAUSE) < 0 ? settings.every() : MAX_PAUSE;
    }

    void runIfDue() throws InterruptedException {
        if (settings.every().isZero()) {
            return;
        }
        Instant now = clock.instant();
        boolean driveWasLost = audit.isOutdated();
        if (driveWasLost || !now.isBefore(auditDue)) {
            auditDue = now.plus(settings.every());
            if (views.get().isFirstWorker(self)) {
                runAudit();
            }
        }
    }

    private void runAudit() throws InterruptedException {
        try {
            PlacementAudit.Findings findings =
                    audit.run(() -> !Thread.currentThread().isInterrupted());
            if (findings.damaged() > 0) {
                LOG.warn(
                        "Audit completed: {} of {} blobs have missing shards and will be repaired",
                        findings.damaged(),
                        findings.blobs());
            } else {
                LOG.debug("Audit completed: all {} blobs have all their shards", findings.blobs());
            }
            lostDriveReporter.reportDrivesInUse(findings.drives());
        } catch (LeaseLostException _) {
            LOG.info("Audit interrupted, because the worker is stopping");
        } catch (RuntimeException e) {
            Duration retry = settings.every().compareTo(RETRY_DELAY) < 0 ? settings.every() : RETRY_DELAY;
            auditDue = clock.instant().plus(retry);
            LOG.warn("Audit failed; next attempt in {}", retry, e);
        }
    }
}
