package dev.anvil.gc.reclaim;

import dev.anvil.catalogue.queue.Task;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ShardId;
import java.util.ArrayList;
import java.util.List;

/** The progress of deleting the shards of one dead blob. */
final class BlobDeletionProgress {
    private final Task task;
    private final LeaseCheck lease;
    private final BlobLayout layout;
    private final List<ShardId> deletedShards = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    BlobDeletionProgress(Task task, LeaseCheck lease, BlobLayout layout) {
        this.task = task;
        this.lease = lease;
        this.layout = layout;
    }

    Task task() {
        return task;
    }

    BlobId id() {
        return layout.blob();
    }

    BlobLayout layout() {
        return layout;
    }

    boolean isLeaseHeld() {
        return lease.isHeld();
    }

    void addDeleted(ShardId shard) {
        deletedShards.add(shard);
    }

    void addProblem(String problem) {
        problems.add(problem);
    }

    List<ShardId> deletedShards() {
        return deletedShards;
    }

    List<String> problems() {
        return problems;
    }

    /** Also true if no shard was left to delete, because an earlier run may have crashed before it reported that. */
    boolean mustBeReported() {
        return !deletedShards.isEmpty() || problems.isEmpty();
    }
}
