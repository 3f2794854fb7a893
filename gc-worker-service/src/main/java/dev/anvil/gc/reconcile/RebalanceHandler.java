package dev.anvil.gc.reconcile;

import dev.anvil.blob.TooFewShardsException;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.Task;
import dev.anvil.gc.lease.TaskHandler;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.metadata.v1.RebalancingCatalogueGrpc;
import dev.anvil.metadata.v1.RebalancingCatalogueGrpc.RebalancingCatalogueBlockingStub;
import dev.anvil.metadata.v1.ReportRangeResponse;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.task.RebalanceRangeId;
import dev.anvil.model.task.TaskType;
import dev.anvil.placement.Goal;
import dev.anvil.placement.Relocation;
import dev.anvil.placement.ShardPlanner;
import dev.anvil.runtime.membership.ClusterView;
import io.grpc.Channel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/**
 * Drains and rebalances one range of blobs. The urgent scan comes first: it moves the shards of all draining drives,
 * and spreads blobs that one failure would make unreadable. When it has ended in all ranges, the task improves layouts
 * and evens out the drives, in rounds, until a round moves nothing.
 *
 * <p>The loads come from the catalogue and not from the drives, whose used space still includes replaced shards.
 */
@Component
final class RebalanceHandler implements TaskHandler {
    private static final int PAGE = 1_000;
    private static final Duration DELAY = Duration.ofSeconds(10);
    /** A task waits this long for the previous one, so that ranges without moves follow each other at once. */
    private static final Duration SHORT_RANGE = Duration.ofSeconds(2);

    /** @param previous the position from which a scan reaches this blob next */
    private record Move(BlobId previous, BlobLayout blob, Relocation plan, Future<MoveResult> result) {}

    @FunctionalInterface
    private interface BlobVisitor {
        void visit(BlobStatus.Live blob, Optional<Relocation> plan) throws InterruptedException;
    }

    private final BlobCatalogue blobs;
    private final RebalancingCatalogueBlockingStub catalogue;
    private final Reconciler reconciler;
    private final Supplier<ClusterView> views;
    private final RebalanceSettings settings;
    private final RebalanceMeters meters;
    private final InstantSource clock;
    private final BlobWindow window;
    /** A worker takes one range at a time, because each lies in another part of the disks. */
    private final Semaphore permit = new Semaphore(1);

    RebalanceHandler(
            BlobCatalogue blobs,
            Channel metadata,
            Reconciler reconciler,
            Supplier<ClusterView> views,
            RebalanceSettings settings,
            RebalanceMeters meters,
            InstantSource clock) {
        this.blobs = blobs;
        this.catalogue = RebalancingCatalogueGrpc.newBlockingStub(metadata);
        this.reconciler = reconciler;
        this.views = views;
        this.settings = settings;
        this.meters = meters;
        this.clock = clock;
        this.window = new BlobWindow(settings.concurrency());
    }

    @Override
    public TaskType type() {
        return TaskType.REBALANCE;
    }

    @Override
    public TaskOutcome handle(Task task, LeaseCheck lease) throws InterruptedException {
        RebalanceProgressReporter progress =
                new RebalanceProgressReporter(catalogue, RebalanceRangeId.parse(task.subject()), clock);
        boolean wasScanning = progress.isScanning();
        if (progress.mayContinue() && permit.tryAcquire(SHORT_RANGE.toMillis(), TimeUnit.MILLISECONDS)) {
            try {
                new Run(progress, lease).run();
            } finally {
                permit.release();
            }
        }
        // The scans of the other ranges can take days. The scheduler requests a new task after them.
        boolean awaitsOthers =
                wasScanning && !progress.isScanning() && progress.range().getRanges() > 1;
        return progress.range().getOpen() && !awaitsOthers
                ? new TaskOutcome.Postponed(
                        DELAY, progress.range().getPaused() ? "rebalancing is paused" : "other work comes first")
                : new TaskOutcome.Done("moved " + progress.movedBytes() + " bytes");
    }

    /** One execution of the task. */
    private final class Run {
        private final RebalanceProgressReporter progress;
        private final ReportRangeResponse range;
        private final LeaseCheck lease;
        private final Deque<Move> running = new ArrayDeque<>();
        private final Map<DriveId, Long> loads = new HashMap<>();
        /** The loads without the blobs that are going to move. */
        private final Map<DriveId, Long> settledLoads = new HashMap<>();

        private BlobId position;
        private long plannedBytes;
        private long movedBlobs;
        private boolean stopped;

        Run(RebalanceProgressReporter progress, LeaseCheck lease) {
            this.progress = progress;
            this.range = progress.range();
            this.lease = lease;
            this.position = IdBytesConverter.blob(range.getAfter());
        }

        void run() throws InterruptedException {
            if (progress.isScanning()) {
                var _ = pursue(Goal.SURVIVAL, IdBytesConverter.blob(range.getScanAfter()));
                if (!stopped) {
                    progress.reportEndOfScan();
                }
            }
            BlobId start = IdBytesConverter.blob(range.getAfter());
            boolean isBalanced = false;
            while (!isBalanced && mayContinue()) {
                progress.startRound();
                // Blobs that cannot be moved are left to the next pass, since waiting for them would prevent it.
                isBalanced = !pursue(Goal.LAYOUT, start) && !pursue(Goal.EVEN_DRIVES, start) && !stopped;
            }
            progress.reportEnd(isBalanced);
        }

        /** Plans once on paper, for the loads and the estimate, and then moves. Returns whether a blob has moved. */
        private boolean pursue(Goal goal, BlobId start) throws InterruptedException {
            long movedBefore = movedBlobs;
            Map<DriveId, Long> knownLoads = goal == Goal.EVEN_DRIVES ? Map.copyOf(loads) : Map.of();
            loads.clear();
            settledLoads.clear();
            plannedBytes = 0;
            scan(goal, start, knownLoads, this::survey);
            if (plannedBytes == 0 || stopped) {
                return false;
            }
            progress.startMoving(plannedBytes);
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                scan(goal, start, goal == Goal.EVEN_DRIVES ? knownLoads : settledLoads, (blob, plan) -> {
                    countEndedMoves();
                    if (plan.isPresent()) {
                        Future<MoveResult> result =
                                window.start(threads, blob.layout().length(), () -> execute(blob, plan.get()));
                        running.add(new Move(position, blob.layout(), plan.get(), result));
                    }
                });
            }
            lease.requireHeld();
            countEndedMoves();
            return movedBlobs > movedBefore;
        }

        private void survey(BlobStatus.Live blob, Optional<Relocation> plan) {
            BlobLayout layout = blob.layout();
            long bytes = layout.scheme().shardBytes(layout.length());
            for (ShardPlacement shard : layout.shards().values()) {
                loads.merge(shard.drive(), bytes, Long::sum);
                settledLoads.merge(shard.drive(), plan.isEmpty() ? bytes : 0, Long::sum);
            }
            // An empty blob counts too, since a scan for nothing is skipped.
            plan.ifPresent(planned -> plannedBytes += Math.max(1, planned.bytes(layout.length())));
        }

        /** Plans that fail remain in the loads, so a drive that refuses shards is not chosen again and again. */
        private void scan(Goal goal, BlobId start, Map<DriveId, Long> startLoads, BlobVisitor visitor)
                throws InterruptedException {
            // The range has only a part of the blobs, so it gets the same part of the allowed difference.
            PlannerSource planners = new PlannerSource(views, startLoads, settings.difference() / range.getRanges());
            position = start;
            boolean more = true;
            while (more
                    && mayContinue()
                    && !(goal == Goal.EVEN_DRIVES && planners.current().isEven())) {
                List<BlobStatus.Live> page = blobs.liveBlobs(position, IdBytesConverter.blob(range.getLast()), PAGE);
                for (int i = 0; i < page.size() && mayContinue(); i++) {
                    visitor.visit(
                            page.get(i), plan(planners.current(), page.get(i).layout(), goal));
                    position = page.get(i).layout().blob();
                }
                more = page.size() == PAGE;
            }
        }

        /** Drains cannot be paused, and belong to the urgent scan. Blobs that only lack shards have repair tasks. */
        private Optional<Relocation> plan(ShardPlanner planner, BlobLayout blob, Goal goal) {
            boolean onlyDrains =
                    progress.range().getPaused() || settings.every().isZero();
            return planner.plan(blob, Set.of(), Set.of(), onlyDrains ? Goal.DRAIN : goal)
                    .filter(plan -> progress.isScanning() || plan.goal().isRebalancing());
        }

        private boolean mayContinue() {
            lease.requireHeld();
            progress.reportIfDue();
            ClusterView view = views.get();
            stopped |= !progress.mayContinue()
                    || view.settling()
                    || view.nodesByDrive().isEmpty();
            return !stopped;
        }

        /** The blob is looked up again, because its page may be hours old. */
        private MoveResult execute(BlobStatus.Live listed, Relocation plan) {
            lease.requireHeld();
            if (!(blobs.lookUp(listed.layout().blob()) instanceof BlobStatus.Live blob)) {
                return new MoveResult.Changed();
            }
            try {
                if (plan.goal() == Goal.DRAIN) {
                    return reconciler.reconcile(blob, Goal.DRAIN, new BlobFindings());
                }
                return blob.equals(listed) ? reconciler.move(blob, plan) : new MoveResult.Changed();
            } catch (TooFewShardsException e) {
                return new MoveResult.Failed(String.valueOf(e.getMessage()));
            }
        }

        private void countEndedMoves() {
            for (Iterator<Move> moves = running.iterator(); moves.hasNext(); ) {
                Move move = moves.next();
                if (move.result().isDone()) {
                    count(move.blob(), move.plan(), BlobWindow.resultOf(move.result()));
                    moves.remove();
                }
            }
            progress.advanceTo(running.isEmpty() ? position : running.getFirst().previous());
        }

        private void count(BlobLayout blob, Relocation plan, MoveResult result) {
            long bytes = plan.bytes(blob.length());
            progress.count(bytes, result instanceof MoveResult.Moved);
            switch (result) {
                case MoveResult.Moved _ -> {
                    movedBlobs++;
                    meters.countWritten(bytes, !plan.scheme().equals(blob.scheme()));
                }
                case MoveResult.Changed _ -> {}
                case MoveResult.Failed failed -> {
                    meters.countFailure();
                    progress.countFailure(
                            "blob " + blob.blob() + ": " + failed.reason(),
                            blob.drives().values().stream()
                                    .filter(views.get().draining()::contains)
                                    .toList());
                }
            }
        }
    }
}
