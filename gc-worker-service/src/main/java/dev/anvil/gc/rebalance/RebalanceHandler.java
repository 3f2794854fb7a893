package dev.anvil.gc.rebalance;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.blob.BlobIoSettings;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.Task;
import dev.anvil.gc.lease.TaskHandler;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.gc.move.BlobMover;
import dev.anvil.gc.move.MoveResult;
import dev.anvil.gc.move.ParallelMoveExecutor;
import dev.anvil.metadata.v1.RebalancingCatalogueGrpc;
import dev.anvil.metadata.v1.RebalancingCatalogueGrpc.RebalancingCatalogueBlockingStub;
import dev.anvil.metadata.v1.ReportRangeRequest;
import dev.anvil.metadata.v1.ReportRangeResponse;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.task.RebalanceRangeId;
import dev.anvil.model.task.TaskType;
import dev.anvil.placement.RebalancePlanner;
import dev.anvil.placement.Relocation;
import io.grpc.Channel;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Rebalances one range of blobs in rounds, until a round moves nothing. A round first adds up the bytes of the range on
 * each drive. It then pursues the first {@link Goal} for which it can move a blob.
 *
 * <p>The loads come from the catalogue and not from the drives, whose used space still includes replaced shards. The
 * task keeps nothing but these sums in memory, so an interrupted task starts again and skips what has been moved.
 */
@Component
final class RebalanceHandler implements TaskHandler {
    private static final Logger LOG = LoggerFactory.getLogger(RebalanceHandler.class);

    private static final int PAGE = 1_000;
    private static final Duration PAUSED_DELAY = Duration.ofSeconds(10);

    /** While blobs elsewhere are exposed, the other goals get this much time in a row, or as much as the scans took. */
    private static final Duration MIN_TURN = Duration.ofMinutes(1);

    /** What a scan improves, the most important first. */
    private enum Goal {
        /** Blobs survive the loss of one node or disk. This goal has the pace of repairs. */
        SURVIVAL,
        /** Blobs get a safer or smaller layout. */
        LAYOUT,
        EVEN_DRIVES
    }

    private record Move(BlobStatus.Live blob, Relocation relocation) {}

    /** Processes a page of blobs, and returns whether the scan should continue. */
    @FunctionalInterface
    private interface PageVisitor {
        boolean visit(List<BlobStatus.Live> page) throws InterruptedException;
    }

    private final BlobCatalogue blobs;
    private final RebalancingCatalogueBlockingStub catalogue;
    private final ExposedBlobs exposedBlobs;
    private final BlobMover mover;
    private final AvailableDrives drives;
    private final RebalanceThrottle throttle;
    private final RebalanceSettings settings;
    private final RebalanceMeters meters;
    private final InstantSource clock;

    RebalanceHandler(
            BlobCatalogue blobs,
            Channel metadata,
            ExposedBlobs exposedBlobs,
            BlobMover mover,
            AvailableDrives drives,
            RebalanceThrottle throttle,
            RebalanceSettings settings,
            RebalanceMeters meters,
            InstantSource clock) {
        this.blobs = blobs;
        this.catalogue = RebalancingCatalogueGrpc.newBlockingStub(metadata);
        this.exposedBlobs = exposedBlobs;
        this.mover = mover;
        this.drives = drives;
        this.throttle = throttle;
        this.settings = settings;
        this.meters = meters;
        this.clock = clock;
    }

    @Override
    public TaskType type() {
        return TaskType.REBALANCE;
    }

    @Override
    public TaskOutcome handle(Task task, LeaseCheck lease) throws InterruptedException {
        RebalanceRangeId id = RebalanceRangeId.parse(task.subject());
        ReportRangeRequest started = ReportRangeRequest.newBuilder()
                .setPass(id.pass())
                .setRange(id.number())
                .build();
        ReportRangeResponse range = callOnce(() -> catalogue.reportRange(started));
        if (!range.getOpen()) {
            return new TaskOutcome.Done("the range is finished already");
        }
        if (range.getPaused()) {
            return new TaskOutcome.Postponed(PAUSED_DELAY, "rebalancing is paused");
        }
        if (drives.get().isEmpty()) {
            return new TaskOutcome.Postponed(PAUSED_DELAY, "no drive is available");
        }
        return new Run(id, range, lease).run();
    }

    /** One execution of the task. */
    private final class Run {
        private final RebalanceRangeId id;
        private final ReportRangeResponse range;
        private final LeaseCheck lease;
        private final RebalanceProgressReporter reporter;
        private final Instant began = clock.instant();
        private final Map<DriveId, Long> loads = new HashMap<>();

        /** The loads without the blobs that need a better layout. */
        private final Map<DriveId, Long> settledLoads = new HashMap<>();

        private final Map<Goal, Long> failedBlobs = new EnumMap<>(Goal.class);
        private String lastFailure = "";
        private long plannedBytes;
        private long movedBlobs;
        private Instant workingSince = clock.instant();
        private boolean hasExposedBlobs;
        private Instant turnEnds = Instant.MAX;
        private boolean hasEndedTurn;
        private boolean stopped;

        Run(RebalanceRangeId id, ReportRangeResponse range, LeaseCheck lease) {
            this.id = id;
            this.range = range;
            this.lease = lease;
            this.reporter = new RebalanceProgressReporter(catalogue, id, clock);
        }

        TaskOutcome run() throws InterruptedException {
            long movedBefore;
            do {
                movedBefore = movedBlobs;
                failedBlobs.clear();
                survey();
                if (hasExposedBlobs) {
                    move(Goal.SURVIVAL);
                    hasExposedBlobs = false;
                    if (movedBlobs > movedBefore && range.getRanges() > 1) {
                        endTurn();
                    }
                }
                if (movedBlobs == movedBefore) {
                    move(Goal.LAYOUT);
                }
                if (movedBlobs == movedBefore) {
                    estimateEvening();
                    move(Goal.EVEN_DRIVES);
                }
            } while (movedBlobs > movedBefore && !stopped);
            if (hasEndedTurn) {
                reporter.reportInterruption();
                return new TaskOutcome.Postponed(PAUSED_DELAY, "other ranges may have more urgent blobs");
            }
            if (stopped) {
                return new TaskOutcome.Postponed(PAUSED_DELAY, "rebalancing is paused");
            }
            // Blobs that cannot be moved are left to the next pass, since waiting for them would prevent it.
            reporter.setFailedBlobs(failures());
            reporter.reportEnd();
            if (failures() > 0) {
                LOG.warn(
                        "Rebalancing could not move {} blobs of range {}; one of them: {}",
                        failures(),
                        id,
                        lastFailure);
            }
            if (movedBlobs > 0) {
                LOG.info("Range is rebalanced: {}, {} moves with {} bytes", id, movedBlobs, reporter.movedBytes());
            }
            return new TaskOutcome.Done("moved " + reporter.movedBytes() + " bytes");
        }

        /** Determines the loads, and the bytes that better layouts need. */
        private void survey() throws InterruptedException {
            loads.clear();
            settledLoads.clear();
            plannedBytes = 0;
            scan(page -> {
                RebalancePlanner planner = planner(new HashMap<>());
                for (BlobStatus.Live blob : page) {
                    BlobLayout layout = blob.layout();
                    Optional<Relocation> relocation = planner.improveLayout(layout);
                    estimate(relocation, layout);
                    add(layout, loads);
                    if (relocation.isEmpty()) {
                        add(layout, settledLoads);
                    } else if (planner.isExposed(layout)) {
                        hasExposedBlobs = true;
                    }
                }
                return true;
            });
        }

        private static void add(BlobLayout blob, Map<DriveId, Long> sums) {
            long bytes = blob.scheme().shardBytes(blob.length());
            blob.shards().values().forEach(shard -> sums.merge(shard.drive(), bytes, Long::sum));
        }

        /** Plans the moves without executing them. The differences alone do not tell, since not every move is safe. */
        private void estimateEvening() throws InterruptedException {
            plannedBytes = 0;
            Map<DriveId, Long> plannedLoads = new HashMap<>(loads);
            if (!planner(plannedLoads).isEven()) {
                scan(page -> {
                    RebalancePlanner planner = planner(plannedLoads);
                    page.forEach(blob -> estimate(planner.evenOut(blob.layout()), blob.layout()));
                    return !planner.isEven();
                });
            }
        }

        private void estimate(Optional<Relocation> relocation, BlobLayout blob) {
            // An empty blob counts too, since a scan for nothing is skipped.
            relocation.ifPresent(planned -> plannedBytes += Math.max(1, planned.bytes(blob.length())));
        }

        private void move(Goal goal) throws InterruptedException {
            if (plannedBytes == 0) {
                return;
            }
            reporter.startMoving(plannedBytes);
            // Relocations that fail remain in this copy, so a drive that refuses shards is not chosen again and again.
            Map<DriveId, Long> plannedLoads = new HashMap<>(goal == Goal.EVEN_DRIVES ? loads : settledLoads);
            scan(page -> {
                Iterator<BlobStatus.Live> rest = page.iterator();
                while (rest.hasNext() && !stopped) {
                    moveNextBatch(goal, rest, plannedLoads);
                    if (goal != Goal.SURVIVAL && movedBlobs > 0 && range.getRanges() > 1) {
                        endTurnIfDue();
                    }
                }
                return goal != Goal.EVEN_DRIVES || !planner(plannedLoads).isEven();
            });
            // The planned bytes include the less urgent layouts, which remain after the urgent ones.
            if (!stopped && goal != Goal.SURVIVAL) {
                reporter.endMoving();
            }
        }

        private void endTurnIfDue() {
            Instant now = clock.instant();
            if (turnEnds.equals(Instant.MAX)) {
                turnEnds = now.plus(Collections.max(List.of(MIN_TURN, Duration.between(began, now))));
            } else if (now.isAfter(turnEnds)) {
                turnEnds = now.plus(MIN_TURN);
                if (exposedBlobs.existOn(drives.get())) {
                    endTurn();
                }
            }
        }

        private void endTurn() {
            hasEndedTurn = true;
            stopped = true;
        }

        /** Each batch is planned with the drives as they are now, since a page can take hours. */
        private void moveNextBatch(Goal goal, Iterator<BlobStatus.Live> rest, Map<DriveId, Long> plannedLoads)
                throws InterruptedException {
            RebalancePlanner planner = planner(plannedLoads);
            List<Move> batch = new ArrayList<>();
            while (rest.hasNext() && batch.size() < settings.concurrency()) {
                BlobStatus.Live blob = rest.next();
                Optional<Relocation> relocation = switch (goal) {
                    case SURVIVAL ->
                        Optional.of(blob.layout()).filter(planner::isExposed).flatMap(planner::improveLayout);
                    case LAYOUT -> planner.improveLayout(blob.layout());
                    case EVEN_DRIVES -> planner.evenOut(blob.layout());
                };
                relocation.ifPresent(planned -> batch.add(new Move(blob, planned)));
            }
            Set<DriveId> full = batch.isEmpty() ? Set.of() : drives.full();
            List<MoveResult> results =
                    ParallelMoveExecutor.run(batch, batch.size(), lease, move -> execute(move, full));
            for (int i = 0; i < batch.size(); i++) {
                count(goal, batch.get(i), results.get(i));
            }
            giveWay(batch.stream()
                    .mapToLong(move -> move.blob().layout().length())
                    .sum());
        }

        private MoveResult execute(Move move, Set<DriveId> fullDrives) {
            BlobLayout layout = move.blob().layout();
            if (!blobs.lookUp(layout.blob()).equals(move.blob())) {
                return new MoveResult.Changed();
            }
            boolean needsSpace = layout.shards().entrySet().stream()
                    .filter(shard -> move.relocation().targets().containsKey(shard.getKey()))
                    .anyMatch(shard -> fullDrives.contains(shard.getValue().drive()));
            return mover.move(move.blob(), move.relocation(), needsSpace);
        }

        private void count(Goal goal, Move move, MoveResult result) {
            BlobLayout layout = move.blob().layout();
            long bytes = move.relocation().bytes(layout.length());
            reporter.count(bytes, result instanceof MoveResult.Moved);
            switch (result) {
                case MoveResult.Moved _ -> {
                    movedBlobs++;
                    meters.countWritten(bytes, !move.relocation().scheme().equals(layout.scheme()));
                }
                case MoveResult.Changed _ -> {}
                case MoveResult.Refused refused -> countFailure(goal, layout, refused.reason());
                case MoveResult.Failed failed -> countFailure(goal, layout, failed.reason());
            }
        }

        private void countFailure(Goal goal, BlobLayout blob, String reason) {
            failedBlobs.merge(goal, 1L, Long::sum);
            lastFailure = "blob " + blob.blob() + ": " + reason;
            meters.countFailure();
        }

        /** Several scans of a round may fail for the same blob. */
        private long failures() {
            return failedBlobs.values().stream().max(Long::compare).orElse(0L);
        }

        /** The range has only a part of the blobs, so it gets the same part of the allowed difference. */
        private RebalancePlanner planner(Map<DriveId, Long> plannedLoads) {
            return new RebalancePlanner(
                    drives.get(),
                    drives.inServicePerNode(),
                    plannedLoads,
                    settings.difference() / range.getRanges(),
                    BlobIoSettings.DEFAULT.smallBytes());
        }

        private void scan(PageVisitor visitor) throws InterruptedException {
            BlobId after = IdBytesConverter.blob(range.getAfter());
            while (!stopped) {
                List<BlobStatus.Live> page = blobs.liveBlobs(after, IdBytesConverter.blob(range.getLast()), PAGE);
                boolean more = visitor.visit(page) && page.size() == PAGE;
                giveWay(0);
                if (!more) {
                    return;
                }
                after = page.getLast().layout().blob();
            }
        }

        /** Pauses as long as the pace requires for the work since the last call. */
        private void giveWay(long bytes) throws InterruptedException {
            Duration work = Duration.between(workingSince, clock.instant());
            if (hasExposedBlobs) {
                throttle.addUrgentWork(work, bytes);
            } else {
                throttle.addWork(work, bytes);
            }
            do {
                lease.requireHeld();
                stopped = stopped || !reporter.reportIfDue(throttle.isWaitingForUrgentWork());
            } while (!stopped && throttle.pauseIfDue());
            workingSince = clock.instant();
        }
    }
}
