package dev.anvil.gc.audit;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.catalogue.peer.CensusProtoConverter;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.gc.blob.LostDriveDetector;
import dev.anvil.metadata.v1.AdvanceCensusRequest;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.CensusCatalogueGrpc.CensusCatalogueBlockingStub;
import dev.anvil.metadata.v1.CensusStep;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import io.grpc.Channel;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells the catalogue the state of the drives, and lets it count for as long as it has something to count. What is left
 * to do is stored in the catalogue, so a failure or a restart of the worker loses nothing.
 */
final class CensusDriver implements BackgroundTask.Work {
    static final Duration NO_PAUSE = Duration.ofNanos(1);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** A step takes much longer than usual if its blobs are not cached. */
    private static final Duration STEP_WAIT = Duration.ofSeconds(50);

    /** While nothing happens, only one in this many runs calls the catalogue. */
    private static final int IDLE_RUNS = 5;

    private static final int STEPS_PER_RELEASE = 60;

    /** Each counting worker occupies a connection and a core of the database, which clients need too. */
    private static final int MAX_COUNTING_WORKERS = 4;

    private final CensusCatalogueBlockingStub census;
    private final LostDriveDetector lostDrives;
    private final DrivesInUseReporter drivesInUse;
    private final Supplier<ClusterView> views;
    private final NodeId self;
    private Set<DriveId> neededDrives = Set.of();
    private @Nullable DriveTopology reported;
    private int runsToSkip;
    private Set<DriveId> released = Set.of();
    private int stepsSinceRelease;

    CensusDriver(
            Channel metadata,
            LostDriveDetector lostDrives,
            DrivesInUseReporter drivesInUse,
            Supplier<ClusterView> views,
            NodeId self) {
        this.census = CensusCatalogueGrpc.newBlockingStub(metadata);
        this.lostDrives = lostDrives;
        this.drivesInUse = drivesInUse;
        this.views = views;
        this.self = self;
    }

    /** Returns whether the worker is among the few with the lowest ids, which read all blobs of the catalogue. */
    static boolean isCounting(NodeId worker, ClusterView view) {
        return view.up(NodeRole.GC_WORKER)
                        .filter(other -> other.id().toString().compareTo(worker.toString()) < 0)
                        .count()
                < MAX_COUNTING_WORKERS;
    }

    @Override
    public Duration run() {
        ClusterView view = views.get();
        if (view.settling() || view.nodes().isEmpty()) {
            return PAUSE;
        }
        Set<DriveId> lost = new HashSet<>(lostDrives.lost());
        // Blobs can refer to drives that membership has forgotten.
        neededDrives.stream().filter(lostDrives::isLost).forEach(lost::add);
        DriveTopology drives = DriveTopology.of(view).withLost(lost);
        if (drives.equals(reported) && runsToSkip > 0) {
            runsToSkip--;
            return PAUSE;
        }
        reported = drives;
        runsToSkip = IDLE_RUNS - 1;
        AdvanceCensusRequest request = AdvanceCensusRequest.newBuilder()
                .setDrives(CensusProtoConverter.message(drives))
                .addAllAwaitedDrives(view.inMaintenance().stream()
                        .filter(drive -> !lost.contains(drive))
                        .map(DriveId::toString)
                        .toList())
                .setSkipCount(!isCounting(self, view))
                .build();
        CensusStep step = callOnce(census, STEP_WAIT, stub -> stub.advanceCensus(request));
        Set<DriveId> allLost = CensusProtoConverter.drives(step.getLostDrivesList());
        lostDrives.adopt(allLost);
        if (request.getSkipCount()) {
            return PAUSE;
        }
        neededDrives = CensusProtoConverter.drives(step.getNeededDrivesList());
        runsToSkip = step.getIdle() ? runsToSkip : 0;
        if (step.getComplete()) {
            releaseUnusedDrives(view, allLost);
        }
        return step.getMore() ? NO_PAUSE : PAUSE;
    }

    /** Membership lists a lost node until no blob needs its drives. */
    private void releaseUnusedDrives(ClusterView view, Set<DriveId> lost) {
        Set<DriveId> unused = new HashSet<>(lost);
        unused.removeAll(neededDrives);
        unused.removeIf(drive -> !view.lostSince().containsKey(drive)
                && view.nodeOf(drive)
                        .filter(node -> node.state() == NodeState.DECOMMISSIONED)
                        .isEmpty());
        // A node that is still in the view is forgotten only by a later report.
        if (!unused.isEmpty() && (!unused.equals(released) || ++stepsSinceRelease >= STEPS_PER_RELEASE)) {
            released = unused;
            stepsSinceRelease = 0;
            Set<DriveId> inUse = new HashSet<>(view.nodesByDrive().keySet());
            inUse.addAll(view.lostSince().keySet());
            inUse.addAll(neededDrives);
            inUse.removeAll(unused);
            drivesInUse.reportDrivesInUse(inUse);
        }
    }
}
