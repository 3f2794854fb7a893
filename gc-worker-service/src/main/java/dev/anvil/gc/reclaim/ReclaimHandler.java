package dev.anvil.gc.reclaim;

import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.queue.Task;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.TaskBatchHandler;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.gc.lease.TaskRetryDelayPolicy;
import dev.anvil.model.BlobId;
import dev.anvil.model.ShardId;
import dev.anvil.model.task.TaskType;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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
    private final BlobCatalogue catalogue;
    private final BatchShardDeletion deletion;
    private final TaskRetryDelayPolicy retryDelay;
    private final InstantSource clock;

    ReclaimHandler(
            BlobCatalogue catalogue,
            BatchShardDeletion deletion,
            TaskRetryDelayPolicy retryDelay,
            InstantSource clock) {
        this.catalogue = catalogue;
        this.deletion = deletion;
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
        List<BlobDeletionProgress> dead = new ArrayList<>();
        tasks.forEach((task, lease) -> {
            switch (Objects.requireNonNull(
                    statuses.get(subjects.get(task)), "the blob is missing in the response of the metadata service")) {
                case BlobStatus.Unknown _ -> outcomes.put(task, new TaskOutcome.Done("already reclaimed"));
                case BlobStatus.Live _ ->
                    outcomes.put(task, new TaskOutcome.Done("the blob is live; nothing to reclaim"));
                case BlobStatus.Dead status -> {
                    if (status.isReclaimable()) {
                        dead.add(new BlobDeletionProgress(task, lease, status.layout()));
                    } else {
                        outcomes.put(
                                task, new TaskOutcome.Postponed(status.reclaimableIn(), "the blob may still be read"));
                    }
                }
            }
        });
        deletion.delete(dead);
        dead.removeIf(blob -> !blob.isLeaseHeld());
        outcomes.putAll(forget(dead));
        return outcomes;
    }

    private Map<Task, TaskOutcome> forget(List<BlobDeletionProgress> blobs) {
        Map<BlobId, List<ShardId>> deletedShards = new LinkedHashMap<>();
        blobs.stream()
                .filter(BlobDeletionProgress::mustBeReported)
                .forEach(blob -> deletedShards.put(blob.id(), blob.deletedShards()));
        Set<BlobId> forgotten = deletedShards.isEmpty() ? Set.of() : catalogue.forget(deletedShards);
        Map<Task, TaskOutcome> outcomes = new HashMap<>();
        for (BlobDeletionProgress blob : blobs) {
            outcomes.put(
                    blob.task(),
                    forgotten.contains(blob.id())
                            ? new TaskOutcome.Done(
                                    "deleted " + blob.deletedShards().size() + " shards")
                            : wait(blob));
        }
        return outcomes;
    }

    private TaskOutcome wait(BlobDeletionProgress blob) {
        List<String> reason = blob.problems().isEmpty()
                ? List.of("the blob has more shards than the metadata service reported")
                : blob.problems();
        return new TaskOutcome.Postponed(retryDelay.delayFor(blob.task(), clock.instant()), String.join("; ", reason));
    }
}
