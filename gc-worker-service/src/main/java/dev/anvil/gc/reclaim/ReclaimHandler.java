package dev.anvil.gc.reclaim;

import dev.anvil.blob.DrivesClient;
import dev.anvil.blob.ShardDeletionReason;
import dev.anvil.blob.ShardException;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.blob.LostDriveDetector;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.RetryDelay;
import dev.anvil.gc.lease.Task;
import dev.anvil.gc.lease.TaskBatchHandler;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.model.task.TaskType;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.stereotype.Component;

/**
 * Deletes the shards of dead blobs and then lets the catalogue forget the blobs, with one look-up for all of them, one
 * call per drive, and one report to the catalogue.
 *
 * <p>Only blobs are touched that are dead and whose delay for readers has passed. A dead blob is never revived, so this
 * remains true during the work. Shards on unreachable drives stay in the catalogue, and so does the task: it is
 * complete when every drive has confirmed the deletion or has left the cluster for good. Two workers may do this
 * concurrently, since deleting a missing shard succeeds.
 */
@Component
final class ReclaimHandler implements TaskBatchHandler {
    /** The disk may have to spin up, and the call waits for its turn. */
    private static final Duration DRIVE_TIMEOUT = Duration.ofSeconds(30);

    private final BlobCatalogue catalogue;
    private final DrivesClient drives;
    private final LostDriveDetector lostDrives;
    private final RetryDelay retryDelay;
    private final InstantSource clock;

    ReclaimHandler(
            BlobCatalogue catalogue,
            DrivesClient drives,
            LostDriveDetector lostDrives,
            RetryDelay retryDelay,
            InstantSource clock) {
        this.catalogue = catalogue;
        this.drives = drives;
        this.lostDrives = lostDrives;
        this.retryDelay = retryDelay;
        this.clock = clock;
    }

    @Override
    public TaskType type() {
        return TaskType.RECLAIM_BLOB;
    }

    @Override
    public Map<Task, TaskOutcome> handle(Map<Task, LeaseCheck> tasks) {
        Map<Task, BlobId> subjects = new LinkedHashMap<>();
        tasks.keySet().forEach(task -> subjects.put(task, BlobId.parse(task.subject())));
        Map<BlobId, BlobStatus> statuses = catalogue.lookUp(new LinkedHashSet<>(subjects.values()));
        Map<Task, TaskOutcome> outcomes = new HashMap<>();
        List<DeadBlob> dead = new ArrayList<>();
        tasks.forEach((task, lease) -> {
            switch (Objects.requireNonNull(
                    statuses.get(subjects.get(task)), "the blob is missing in the response of the metadata service")) {
                case BlobStatus.Unknown _ -> outcomes.put(task, new TaskOutcome.Done("already reclaimed"));
                case BlobStatus.Live _ ->
                    outcomes.put(task, new TaskOutcome.Done("the blob is live; nothing to reclaim"));
                case BlobStatus.Dead status -> {
                    if (status.isReclaimable()) {
                        dead.add(new DeadBlob(
                                task,
                                lease,
                                status.layout(),
                                new CopyOnWriteArrayList<>(),
                                new CopyOnWriteArrayList<>()));
                    } else {
                        outcomes.put(
                                task, new TaskOutcome.Postponed(status.reclaimableIn(), "the blob may still be read"));
                    }
                }
            }
        });
        deleteShards(dead);
        dead.removeIf(blob -> !blob.lease().isHeld());
        outcomes.putAll(forget(dead));
        return outcomes;
    }

    /**
     * If a drive does not confirm, only the blobs with shards on it remain. All drives are called at once: a busy one
     * lets the call wait for its turn, and meanwhile the batch occupies a permit that repairs need.
     */
    private void deleteShards(List<DeadBlob> blobs) {
        Map<DriveId, List<DeadShard>> byDrive = new LinkedHashMap<>();
        for (DeadBlob blob : blobs) {
            for (ShardPlacement placement : blob.layout().shards().values()) {
                byDrive.computeIfAbsent(placement.drive(), _ -> new ArrayList<>())
                        .add(new DeadShard(blob, placement.shard()));
            }
        }
        CompletableFuture.allOf(byDrive.entrySet().stream()
                        .map(drive -> CompletableFuture.runAsync(
                                () -> deleteFromDrive(drive.getKey(), drive.getValue()), Thread::startVirtualThread))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    private void deleteFromDrive(DriveId drive, List<DeadShard> shards) {
        shards.removeIf(shard -> !shard.blob().lease().isHeld());
        if (shards.isEmpty()) {
            return;
        }
        try {
            if (!lostDrives.isGone(drive)) {
                List<ShardId> ids = shards.stream().map(DeadShard::id).toList();
                drives.delete(drive, ids, ShardDeletionReason.RECLAIM, DRIVE_TIMEOUT);
            }
            shards.forEach(shard -> shard.blob().deletedShards().add(shard.id()));
        } catch (ShardException e) {
            shards.forEach(shard -> shard.blob().problems().add("drive " + drive + ": " + e.getMessage()));
        }
    }

    private Map<Task, TaskOutcome> forget(List<DeadBlob> blobs) {
        Map<BlobId, List<ShardId>> deletedShards = new LinkedHashMap<>();
        blobs.stream()
                .filter(DeadBlob::mustBeReported)
                .forEach(blob -> deletedShards.put(blob.layout().blob(), blob.deletedShards()));
        Set<BlobId> forgotten = deletedShards.isEmpty() ? Set.of() : catalogue.forget(deletedShards);
        Map<Task, TaskOutcome> outcomes = new HashMap<>();
        for (DeadBlob blob : blobs) {
            outcomes.put(
                    blob.task(),
                    forgotten.contains(blob.layout().blob())
                            ? new TaskOutcome.Done(
                                    "deleted " + blob.deletedShards().size() + " shards")
                            : wait(blob));
        }
        return outcomes;
    }

    private TaskOutcome wait(DeadBlob blob) {
        List<String> reason = blob.problems().isEmpty()
                ? List.of("the blob has more shards than the metadata service reported")
                : blob.problems();
        return new TaskOutcome.Postponed(retryDelay.delayFor(blob.task(), clock.instant()), String.join("; ", reason));
    }

    /** The lists grow while the shards of the blob are deleted. */
    private record DeadBlob(
            Task task, LeaseCheck lease, BlobLayout layout, List<ShardId> deletedShards, List<String> problems) {
        /** Also true if no shard was left, because an earlier run may have crashed before it reported that. */
        boolean mustBeReported() {
            return !deletedShards.isEmpty() || problems.isEmpty();
        }
    }

    private record DeadShard(DeadBlob blob, ShardId id) {}
}
