package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Deletes sealed shards. The operation is durable and idempotent. Requires the drive's lock. */
final class ShardDeleter {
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

    /**
     * Completes when the deletion is durable, with the number of shards that were sealed on this drive. Shards that do
     * not exist count as deleted.
     */
    CompletableFuture<Integer> delete(Collection<ShardId> shards) {
        List<ShardId> deleted = new ArrayList<>();
        boolean mustWait = false;
        try {
            for (ShardId shard : shards) {
                if (pending.contains(shard)) {
                    mustWait = true;
                } else if (index.contains(shard) || openShards.isSealing(shard)) {
                    appender.appendFromReserve(RecordHeader.of(RecordType.DELETE, shard, 0));
                    pending.add(shard);
                    deleted.add(shard);
                    mustWait = true;
                } else {
                    openShards.abort(shard);
                    quarantine.remove(shard);
                }
            }
        } catch (StorageFailure e) {
            // The deletions before the failure are written and will be effective after a restart, so they take effect
            // now too.
            commits.whenDurable(() -> deleted.forEach(this::finish));
            throw e;
        }
        return mustWait
                ? commits.whenDurable(() -> deleted.forEach(this::finish)).thenApply(_ -> deleted.size())
                : CompletableFuture.completedFuture(0);
    }

    boolean isPending(ShardId shard) {
        return pending.contains(shard);
    }

    private void finish(ShardId shard) {
        pending.remove(shard);
        quarantine.remove(shard);
    }
}
