package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordType;
import dev.anvil.storage.engine.segment.Segment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Deletes sealed shards. The operation is durable and idempotent. Requires the drive's lock. */
final class ShardDeleter {
    private record Tombstone(ShardId shard, Segment segment) {}

    private final SegmentLog log;
    private final RecordAppender appender;
    private final GroupCommit commits;
    private final ShardIndex index;
    private final OpenShards openShards;
    private final Quarantine quarantine;

    /** Deletions that are written but not durable yet. */
    private final Set<ShardId> pending = new HashSet<>();

    ShardDeleter(
            SegmentLog log,
            RecordAppender appender,
            GroupCommit commits,
            ShardIndex index,
            OpenShards openShards,
            Quarantine quarantine) {
        this.log = log;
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
        List<Tombstone> tombstones = new ArrayList<>();
        boolean mustWait = false;
        try {
            for (ShardId shard : shards) {
                if (pending.contains(shard)) {
                    mustWait = true;
                } else if (index.contains(shard) || openShards.isSealing(shard)) {
                    tombstones.add(appendTombstone(shard));
                    mustWait = true;
                } else {
                    openShards.abort(shard);
                    quarantine.remove(shard);
                }
            }
        } catch (StorageFailure e) {
            // The deletions before the failure are written and will be effective after a restart, so they take effect
            // now too.
            commits.whenDurable(() -> tombstones.forEach(this::applyDeletion));
            throw e;
        }
        return mustWait
                ? commits.whenDurable(() -> tombstones.forEach(this::applyDeletion))
                        .thenApply(_ -> tombstones.size())
                : CompletableFuture.completedFuture(0);
    }

    boolean isPending(ShardId shard) {
        return pending.contains(shard);
    }

    private Tombstone appendTombstone(ShardId shard) {
        long location = appender.appendFromReserve(RecordHeader.of(RecordType.DELETE, shard, 0));
        Segment segment = log.segmentOf(location);
        segment.addDeletion();
        segment.addPendingDeletions(1);
        pending.add(shard);
        return new Tombstone(shard, segment);
    }

    private void applyDeletion(Tombstone tombstone) {
        Segment segment = tombstone.segment;
        pending.remove(tombstone.shard);
        quarantine.remove(tombstone.shard);
        segment.addPendingDeletions(-1);
        index.remove(tombstone.shard)
                .ifPresent(records -> records.forEach(location -> {
                    log.countDead(location);
                    segment.addSegmentWithDeletedShards(log.segmentOf(location).number());
                }));
        // A compaction may have left copies of the record there, or be about to do so.
        log.staleSegments().forEach(stale -> segment.addSegmentWithDeletedShards(stale.number()));
    }
}
