package dev.anvil.gc.drain;

import dev.anvil.catalogue.blob.BlobPlacement;
import dev.anvil.gc.audit.ShardPlacementClient;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.RetryDelay;
import dev.anvil.gc.lease.Task;
import dev.anvil.gc.lease.TaskHandler;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.gc.move.MoveResult;
import dev.anvil.gc.move.ParallelMoveExecutor;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.task.TaskType;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Moves all shards off a drive. It repeatedly scans all live blobs until a scan finds none with a shard on the drive.
 * Shards that cannot be moved are tried again later. An interrupted scan starts again and skips what has been moved.
 */
@Component
final class DrainHandler implements TaskHandler {
    private static final Logger LOG = LoggerFactory.getLogger(DrainHandler.class);

    private final ShardPlacementClient placements;
    private final ShardMover move;
    private final Supplier<Set<DriveId>> draining;
    private final DrainSettings settings;
    private final RetryDelay retryDelay;
    private final InstantSource clock;

    DrainHandler(
            ShardPlacementClient placements,
            ShardMover move,
            Supplier<Set<DriveId>> drainingDrives,
            DrainSettings settings,
            RetryDelay retryDelay,
            InstantSource clock) {
        this.placements = placements;
        this.move = move;
        this.draining = drainingDrives;
        this.settings = settings;
        this.retryDelay = retryDelay;
        this.clock = clock;
    }

    @Override
    public TaskType type() {
        return TaskType.DRAIN;
    }

    @Override
    public TaskOutcome handle(Task task, LeaseCheck lease) throws InterruptedException {
        DriveId drive = DriveId.parse(task.subject());
        long moved = 0;
        while (true) {
            Scan scan = new Scan(drive, lease);
            scan.run();
            moved += scan.moved;
            if (scan.cancelled) {
                return new TaskOutcome.Done("the drain was cancelled; " + moved + " shards were moved");
            }
            if (scan.notMoved > 0) {
                return new TaskOutcome.Postponed(
                        retryDelay.delayFor(task, clock.instant()),
                        "moved " + moved + " shards, " + scan.notMoved + " could not be moved; one of them: "
                                + scan.reason);
            }
            if (scan.moved == 0 && scan.changed == scan.leftToOthers.get()) {
                if (scan.changed > 0) {
                    return new TaskOutcome.Done(
                            "moved " + moved + " shards; the tasks of other drives rewrite the rest");
                }
                LOG.info("Drive is drained: {} has no shards of objects", drive);
                return new TaskOutcome.Done("moved " + moved + " shards; the drive has no shards left");
            }
            LOG.info("Drain moved {} shards off drive {}", moved, drive);
        }
    }

    /** One scan of the catalogue. */
    private final class Scan {
        private final DriveId drive;
        private final LeaseCheck lease;
        private long moved;

        /** Blobs that another change has altered. The next scan checks whether they still have a shard on the drive. */
        private long changed;

        /** The part of these blobs that the tasks of other drives rewrite. */
        private final AtomicLong leftToOthers = new AtomicLong();

        private long notMoved;
        private String reason = "";
        private boolean cancelled;

        Scan(DriveId drive, LeaseCheck lease) {
            this.drive = drive;
            this.lease = lease;
        }

        void run() throws InterruptedException {
            Optional<BlobId> after = Optional.empty();
            boolean more = true;
            while (more) {
                lease.requireHeld();
                if (!draining.get().contains(drive)) {
                    cancelled = true;
                    return;
                }
                ShardPlacementClient.Page page = placements.page(after, settings.page());
                move(page.blobs().stream()
                        .filter(placement -> placement.shards().values().stream()
                                .anyMatch(shard -> shard.drive().equals(drive)))
                        .map(BlobPlacement::blob)
                        .toList());
                more = page.more();
                after = page.blobs().isEmpty()
                        ? after
                        : Optional.of(page.blobs().getLast().blob());
            }
        }

        private void move(List<BlobId> blobs) throws InterruptedException {
            for (MoveResult result : ParallelMoveExecutor.run(blobs, settings.concurrency(), lease, this::moveOne)) {
                switch (result) {
                    case MoveResult.Moved _ -> moved++;
                    case MoveResult.Changed _ -> changed++;
                    case MoveResult.Refused refused -> countFailure(refused.reason());
                    case MoveResult.Failed failed -> countFailure(failed.reason());
                }
            }
        }

        private MoveResult moveOne(BlobId blob) {
            return move.moveFrom(drive, blob).orElseGet(() -> {
                leftToOthers.incrementAndGet();
                return new MoveResult.Changed();
            });
        }

        private void countFailure(String failure) {
            notMoved++;
            reason = failure;
        }
    }
}
