package dev.anvil.gc.reconcile;

import dev.anvil.blob.ShardDamage;
import dev.anvil.blob.TooFewShardsException;
import dev.anvil.catalogue.blob.BackedUpBlobs;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.LeaseLostException;
import dev.anvil.gc.lease.RetryDelay;
import dev.anvil.gc.lease.Task;
import dev.anvil.gc.lease.TaskBatchHandler;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.gc.lease.WorkerSettings;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.task.TaskType;
import dev.anvil.placement.Goal;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Repairs the blobs that the census or a report of damage has queued. For a small blob, the transactions and
 * the sync of the drive cost more than its bytes, so the blobs of a batch share them. A blob that has lost too
 * many shards is written anew from a backup.
 */
@Component
final class RepairHandler implements TaskBatchHandler {
    /** Larger blobs gain nothing from batches. */
    private static final long MAX_BATCHED_BYTES = 4 << 20;

    private final BlobCatalogue catalogue;
    private final Reconciler reconciler;
    private final ShardCheck check;
    private final BackedUpBlobs backups;
    private final InstantSource clock;
    private final BlobWindow window;
    /** Batches enter the window one after the other, because each lies in another part of the disks. */
    private final Semaphore turn = new Semaphore(1, true);
    /** The moving average of the sizes of recent blobs. */
    private final AtomicLong averageBytes = new AtomicLong(MAX_BATCHED_BYTES);

    RepairHandler(
            BlobCatalogue catalogue,
            Reconciler reconciler,
            ShardCheck check,
            BackedUpBlobs backups,
            WorkerSettings settings,
            InstantSource clock) {
        this.catalogue = catalogue;
        this.reconciler = reconciler;
        this.check = check;
        this.backups = backups;
        this.clock = clock;
        this.window = new BlobWindow(settings.concurrency());
    }

    @Override
    public TaskType type() {
        return TaskType.REPAIR_BLOB;
    }

    @Override
    public boolean wantsBatches() {
        return averageBytes.get() < MAX_BATCHED_BYTES;
    }

    @Override
    public Map<Task, TaskOutcome> handle(Map<Task, LeaseCheck> tasks) throws InterruptedException {
        Map<Task, Future<TaskOutcome>> repairs = new HashMap<>();
        // An interrupt of this thread while it waits for the others is passed on to them.
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            turn.acquire();
            try {
                Map<BlobId, BlobStatus> statuses = catalogue.lookUp(tasks.keySet().stream()
                        .map(task -> BlobId.parse(task.subject()))
                        .collect(Collectors.toSet()));
                BackupFetch fetch = new BackupFetch(backups, statuses.values());
                for (Map.Entry<Task, LeaseCheck> leased : tasks.entrySet()) {
                    Task task = leased.getKey();
                    BlobStatus status = statuses.getOrDefault(BlobId.parse(task.subject()), new BlobStatus.Unknown());
                    long bytes = status instanceof BlobStatus.Live live
                            ? live.layout().length()
                            : 0;
                    averageBytes.updateAndGet(average -> average + (bytes - average) / MAX_TASKS);
                    repairs.put(
                            task, window.start(threads, bytes, () -> repair(task, status, leased.getValue(), fetch)));
                }
            } finally {
                turn.release();
            }
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        Map<Task, TaskOutcome> outcomes = new HashMap<>();
        repairs.forEach((task, repair) -> {
            try {
                outcomes.put(task, BlobWindow.resultOf(repair));
            } catch (LeaseLostException _) {
                // The task has no outcome, because another worker may have it.
            } catch (RuntimeException e) {
                outcomes.put(task, new TaskOutcome.Failed(e));
            }
        });
        return outcomes;
    }

    private TaskOutcome repair(Task task, BlobStatus status, LeaseCheck lease, BackupFetch fetch)
            throws InterruptedException {
        lease.requireHeld();
        if (!(status instanceof BlobStatus.Live blob)) {
            return new TaskOutcome.Done("the blob is not live; nothing to repair");
        }
        Duration delay = RetryDelay.FOR_DRIVES.delayFor(task, clock.instant());
        BlobFindings findings = examine(blob, lease);
        if (blob.layout().shards().isEmpty()) {
            return recreate(blob, findings, fetch, delay, null);
        }
        try {
            MoveResult result = reconciler.reconcile(blob, Goal.REPAIR, findings);
            // With too few drives for its scheme, the repair does not even try to read the blob.
            if (result instanceof MoveResult.Failed failed && hasTooFewShards(blob.layout(), findings)) {
                return recreate(blob, findings, fetch, delay, new TaskOutcome.Postponed(delay, failed.reason()));
            }
            return outcomeOf(result, "the lost shards are rebuilt", delay);
        } catch (TooFewShardsException e) {
            Set<Integer> lost = reconciler.lostSlots(blob.layout(), findings);
            return hasTooFewShards(blob.layout(), findings)
                            || e.damages().stream().allMatch(damage -> damage.isLoss() || lost.contains(damage.slot()))
                    // If too many shards are lost, an operator must see the task fail.
                    ? recreate(blob, findings, fetch, delay, new TaskOutcome.Failed(e))
                    : new TaskOutcome.Postponed(delay, String.valueOf(e.getMessage()));
        }
    }

    /** Shards on absent drives count, because they may return. */
    private boolean hasTooFewShards(BlobLayout blob, BlobFindings findings) {
        return blob.without(reconciler.lostSlots(blob, findings)).shards().size()
                < blob.scheme().data();
    }

    /** @param withoutBackup the outcome if no backup has the blob; null to fail for that reason */
    private TaskOutcome recreate(
            BlobStatus.Live blob,
            BlobFindings findings,
            BackupFetch fetch,
            Duration delay,
            @Nullable TaskOutcome withoutBackup) {
        try {
            MoveResult result = reconciler.recreate(blob, findings, fetch.contentOf(blob.layout()));
            return outcomeOf(result, "the blob was fetched from a backup", delay);
        } catch (BackupFetch.NotInBackupException e) {
            return withoutBackup == null ? new TaskOutcome.Failed(e) : withoutBackup;
        } catch (ServiceFailure e) {
            if (!e.is(RefusalReason.TOO_FEW_SHARDS)) {
                throw e;
            }
            return new TaskOutcome.Postponed(delay, e.message());
        }
    }

    private static TaskOutcome outcomeOf(MoveResult result, String success, Duration delay) {
        return switch (result) {
            case MoveResult.Moved _ -> new TaskOutcome.Done(success);
            case MoveResult.Changed _ -> new TaskOutcome.Done("no shard is lost, or the blob is not live");
            case MoveResult.Failed failed -> new TaskOutcome.Postponed(delay, failed.reason());
        };
    }

    /** Reads every shard if damage was reported, or if no known loss explains the task. */
    private BlobFindings examine(BlobStatus.Live blob, LeaseCheck lease) throws InterruptedException {
        BlobLayout layout = blob.layout();
        BlobFindings findings = new BlobFindings();
        Set<Integer> lost = reconciler.lostSlots(layout, findings);
        if (!lost.isEmpty() && !blob.damaged()) {
            return findings;
        }
        List<ShardId> intact = new ArrayList<>();
        for (int slot : layout.without(lost).drives().keySet()) {
            lease.requireHeld();
            ShardPlacement shard = layout.shard(slot).orElseThrow();
            check.check(layout, slot, reconciler.urgencyOfRepair(layout, findings))
                    .ifPresentOrElse(
                            failure -> findings.onDamage(new ShardDamage(layout.blob(), slot, shard, failure)),
                            () -> intact.add(shard.shard()));
        }
        if (blob.damaged()) {
            catalogue.noteIntact(layout.blob(), intact);
        }
        return findings;
    }
}
