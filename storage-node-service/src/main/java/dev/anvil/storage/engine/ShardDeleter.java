package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Deletes shards. The operation is durable and idempotent. Requires the drive's lock. */
final class ShardDeleter {
    /** A commit updates the index for each unit of a deleted shard, and all writes of the drive wait for it. */
    private static final int UNITS_PER_STEP = 16_384;

    private final RecordAppender appender;
    private final GroupCommit commits;
    private final ShardIndex index;
    private final OpenShards openShards;
    private final Quarantine quarantine;

    /** Deletions that are written but not durable yet. */
    private final Set<ShardId> pending = new HashSet<>();

    ShardDeleter(
            RecordAppender appender,
            GroupCommit commits,
            ShardIndex index,
            OpenShards openShards,
            Quarantine quarantine) {
        this.appender = appender;
        this.commits = commits;
        this.index = index;
        this.openShards = openShards;
        this.quarantine = quarantine;
    }

    /** Call it without the lock: it brings the rows into the cache, so that writers do not wait for the seeks. */
    List<List<ShardId>> stepsFor(Collection<ShardId> shards) {
        List<List<ShardId>> steps = new ArrayList<>();
        long units = 0;
        for (ShardId shard :
                shards.stream().sorted(Comparator.comparing(ShardId::value)).toList()) {
            if (steps.isEmpty() || units >= UNITS_PER_STEP) {
                steps.add(new ArrayList<>());
                units = 0;
            }
            steps.getLast().add(shard);
            units += index.find(shard).units();
        }
        return steps;
    }

    /**
     * Completes when the deletion is durable, with the number of shards that were stored on this drive. Shards that do
     * not exist count as deleted.
     */
    CompletableFuture<Integer> delete(Collection<ShardId> shards) {
        List<ShardId> deleted = new ArrayList<>();
        int stored = 0;
        boolean mustWait = false;
        try {
            for (ShardId shard : shards) {
                openShards.abort(shard);
                if (pending.contains(shard)) {
                    mustWait = true;
                } else if (openShards.isAborted(shard)
                        || openShards.isSealing(shard)
                        || index.find(shard).isStored()) {
                    appender.appendFromReserve(RecordHeader.of(RecordType.DELETE, shard, 0));
                    pending.add(shard);
                    deleted.add(shard);
                    stored += openShards.isAborted(shard) ? 0 : 1;
                    mustWait = true;
                } else {
                    quarantine.remove(shard);
                }
            }
        } catch (StorageFailure e) {
            // The deletions before the failure are written and will be effective after a restart, so they take effect
            // now too.
            commits.whenDurable(() -> deleted.forEach(this::finish));
            throw e;
        }
        int count = stored;
        return mustWait
                ? commits.whenDurable(() -> deleted.forEach(this::finish)).thenApply(_ -> count)
                : CompletableFuture.completedFuture(0);
    }

    /** Writes the deletions of the aborted shards. The caller commits them. */
    void deleteAborted() {
        try {
            var _ = delete(openShards.aborted());
        } catch (StorageFailure.DriveFull _) {
            // The remaining shards stay on the list for the next call.
            return;
        }
    }

    boolean isPending(ShardId shard) {
        return pending.contains(shard);
    }

    private void finish(ShardId shard) {
        pending.remove(shard);
        openShards.forget(shard);
        quarantine.remove(shard);
    }
}
