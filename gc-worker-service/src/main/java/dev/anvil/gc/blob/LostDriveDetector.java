package dev.anvil.gc.blob;

import dev.anvil.model.DriveId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeView;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the drives whose shards must be reconstructed elsewhere: an operator declared them lost or replaced them, or
 * they have been absent for too long. If such a drive returns, its shards are garbage and are swept. The time counts
 * from the first query about an absent drive, or from the loss of its node if that was earlier. Thread-safe.
 */
public final class LostDriveDetector {
    /** After a start of the worker, nodes that were lost long before get this time to return. */
    private static final Duration RETURN_TIME = Duration.ofMinutes(10);

    private final Supplier<ClusterView> views;
    private final DecommissionedDrives decommissioned;
    private final Duration maxAbsence;
    private final InstantSource clock;
    private final Instant earliestLoss;
    private final Map<DriveId, Instant> absentSince = new ConcurrentHashMap<>();
    private volatile Set<DriveId> recordedLosses = Set.of();

    public LostDriveDetector(
            Supplier<ClusterView> views,
            DecommissionedDrives decommissioned,
            Duration maxAbsence,
            InstantSource clock) {
        this.views = views;
        this.decommissioned = decommissioned;
        this.maxAbsence = maxAbsence;
        this.clock = clock;
        Duration returnTime = maxAbsence.compareTo(RETURN_TIME) < 0 ? maxAbsence : RETURN_TIME;
        this.earliestLoss = clock.instant().minus(maxAbsence).plus(returnTime);
    }

    public boolean isAbsent(DriveId drive) {
        ClusterView view = views.get();
        if (view.settling() || view.nodes().isEmpty()) {
            // The peers of the cluster are not known yet.
            return false;
        }
        return announced(view, drive).filter(DriveView::readable).isEmpty();
    }

    /** Returns the lost drives among those that the cluster knows. */
    public Set<DriveId> lost() {
        ClusterView view = views.get();
        return Stream.of(view.nodesByDrive().keySet().stream(), view.lostSince().keySet().stream(), replaced(view))
                .flatMap(drives -> drives)
                .filter(this::isLost)
                .collect(Collectors.toSet());
    }

    /** Takes over the losses that the catalogue has recorded, so that all workers agree, also after a restart. */
    public void adopt(Set<DriveId> lost) {
        recordedLosses = Set.copyOf(lost);
    }

    /** The time of an absence also runs during maintenance, so the repair can begin as soon as that ends. */
    public boolean isLost(DriveId drive) {
        boolean isOverdue = isAbsentForTooLong(drive) || (recordedLosses.contains(drive) && isAbsent(drive));
        return decommissioned.isDecommissioned(drive)
                || wasReplaced(drive)
                || (isOverdue && !views.get().inMaintenance().contains(drive));
    }

    /**
     * Returns whether deletions no longer wait for the drive: it is decommissioned, or it is lost and has left the
     * cluster, so that an operator could not even decommission it.
     */
    public boolean isGone(DriveId drive) {
        ClusterView view = views.get();
        return decommissioned.isDecommissioned(drive)
                || (isLost(drive)
                        && view.nodeOf(drive).isEmpty()
                        && !view.lostSince().containsKey(drive));
    }

    /** A new drive has taken the place of this one, so there is no reason to wait for its return. */
    private boolean wasReplaced(DriveId drive) {
        return isAbsent(drive)
                && views.get().nodeOf(drive).isEmpty()
                && replaced(views.get()).anyMatch(drive::equals);
    }

    private static Stream<DriveId> replaced(ClusterView view) {
        return view.nodes().stream()
                .flatMap(node -> node.drives().stream())
                .flatMap(drive -> drive.details().replaced().stream());
    }

    private boolean isAbsentForTooLong(DriveId drive) {
        if (!isAbsent(drive)) {
            absentSince.remove(drive);
            return false;
        }
        Instant now = clock.instant();
        Instant reportedLoss = views.get().lostSince().getOrDefault(drive, now);
        Instant since = reportedLoss.isBefore(earliestLoss) ? earliestLoss : reportedLoss;
        // The clock may have been set back since the start or the loss.
        Instant lostSince = since.isAfter(now) ? now : since;
        Instant start =
                absentSince.merge(drive, lostSince, (known, reported) -> reported.isBefore(known) ? reported : known);
        // Loading suspends the verdict but not the clock, or a drive that fails at each attempt would never be lost.
        return start.plus(maxAbsence).isBefore(now)
                && announced(views.get(), drive).filter(DriveView::isPresent).isEmpty();
    }

    private static Optional<DriveView> announced(ClusterView view, DriveId drive) {
        return view.nodeOf(drive).filter(node -> node.state().mayAnswer()).flatMap(node -> find(node, drive));
    }

    private static Optional<DriveView> find(NodeView node, DriveId drive) {
        return node.drives().stream().filter(view -> view.id().equals(drive)).findFirst();
    }
}
