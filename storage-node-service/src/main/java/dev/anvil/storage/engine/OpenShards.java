package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.StorageFailure.DriveBusy;
import dev.anvil.storage.engine.StorageFailure.ShardNotOpen;
import dev.anvil.storage.engine.StorageFailure.ShardRefused;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.RecordType;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The shards that are being written. Requires the drive's lock.
 * <pre>
 * (nothing) -- first unit --> open -- seal --> sealing -- group commit --> sealed, in the index
 *                              |-- abort, failure, idle for too long --> aborted -- maintenance --> deleted
 *                              `-- crash --> kept, until the sweep deletes it
 * </pre>
 *
 * <p>An aborted shard gets the record of a deletion, so that no later start takes its units for those of a damaged
 * shard. The abort itself does not wait for the disk.
 */
final class OpenShards {
    private final SegmentLog log;
    private final RecordAppender appender;
    private final GroupCommit commits;
    private final ShardIndex index;
    private final DriveSettings settings;
    private final InstantSource clock;
    /** Concurrent only so that shards can be counted and abandoned without the lock. */
    private final Map<ShardId, OpenShard> open = new ConcurrentHashMap<>();

    private final Set<ShardId> aborted = new LinkedHashSet<>();

    private @Nullable ShardId lastLongShard;

    OpenShards(
            SegmentLog log,
            RecordAppender appender,
            GroupCommit commits,
            ShardIndex index,
            DriveSettings settings,
            InstantSource clock) {
        this.log = log;
        this.appender = appender;
        this.commits = commits;
        this.index = index;
        this.settings = settings;
        this.clock = clock;
    }

    /** Appends a unit whose header was computed outside of the lock. */
    void append(ShardId shard, RecordHeader unit, ByteBuffer... payload) {
        addUnit(shard, openFor(shard, unit.number()), unit, payload);
    }

    CompletableFuture<Void> appendLast(ShardId shard, long length, RecordHeader unit, ByteBuffer... payload) {
        OpenShard target = openFor(shard, unit.number());
        requireLength(shard, length, target.bytes() + unit.length());
        addUnit(shard, target, unit.withTotal(length), payload);
        return publishWhenDurable(shard, target);
    }

    CompletableFuture<Void> seal(ShardId shard, int units, long length) {
        OpenShard target = open.get(shard);
        if (target == null && units == 0) {
            target = begin(shard);
        }
        if (target == null) {
            throw new ShardNotOpen(shard);
        }
        requireUnsealed(shard, target);
        if (target.units() != units) {
            abort(shard);
            throw new ShardRefused(shard, "has " + target.units() + " units, but the seal expects " + units);
        }
        requireLength(shard, length, target.bytes());
        appendOrAbort(shard, RecordHeader.of(RecordType.SEAL, shard, units).withTotal(length));
        return publishWhenDurable(shard, target);
    }

    /** Has no effect on a shard that is sealed or being sealed; such a shard must be deleted instead. */
    void abort(ShardId shard) {
        OpenShard target = open.get(shard);
        if (target != null && !target.isSealing()) {
            open.remove(shard);
            if (target.units() > 0) {
                aborted.add(shard);
            }
        }
    }

    void abortAll() {
        open.keySet().forEach(this::abort);
    }

    /** Returns the aborted shards whose deletion is not durable yet. */
    List<ShardId> aborted() {
        return List.copyOf(aborted);
    }

    boolean isAborted(ShardId shard) {
        return aborted.contains(shard);
    }

    /** Called when the deletion of a shard is in the index. */
    void forget(ShardId shard) {
        aborted.remove(shard);
    }

    /** Lets the next call of {@link #expireIdle()} abort the shard. Needs no lock. */
    void abandon(ShardId shard) {
        OpenShard target = open.get(shard);
        if (target != null) {
            target.abandon();
        }
    }

    boolean isSealing(ShardId shard) {
        OpenShard target = open.get(shard);
        return target != null && target.isSealing();
    }

    int count() {
        return open.size();
    }

    void expireIdle() {
        Instant limit = clock.instant().minus(settings.openShardLimit());
        open.forEach((shard, candidate) -> {
            if (candidate.isIdleSince(limit)) {
                abort(shard);
            }
        });
    }

    /** Returns the keys of the segments with records of open shards, which must not be compacted. */
    Set<Integer> segmentsInUse() {
        Set<Integer> keys = new HashSet<>();
        open.values().forEach(shard -> keys.addAll(shard.segmentKeys()));
        return keys;
    }

    private OpenShard openFor(ShardId shard, int stripe) {
        OpenShard target = open.get(shard);
        if (target == null && stripe == 0) {
            target = begin(shard);
        }
        if (target == null) {
            throw new ShardNotOpen(shard);
        }
        requireUnsealed(shard, target);
        if (target.units() != stripe) {
            abort(shard);
            throw new ShardRefused(shard, "unit " + stripe + " was received instead of unit " + target.units());
        }
        return target;
    }

    private OpenShard begin(ShardId shard) {
        // Ids grow with time, so this hardly ever reads the disk.
        IndexedShard known = index.find(shard);
        if (known.isDeleted() || aborted.contains(shard)) {
            // Compaction may copy the deletion behind the new records, where it would delete them.
            throw new ShardRefused(shard, "was deleted or aborted, and its id cannot be used again");
        }
        if (known.isStored()) {
            throw new ShardRefused(shard, "is already sealed");
        }
        if (open.size() >= settings.maxOpenShards()) {
            throw new DriveBusy(open.size() + " shards are already being written to this drive");
        }
        OpenShard target = new OpenShard(clock.instant());
        open.put(shard, target);
        return target;
    }

    private static void requireUnsealed(ShardId shard, OpenShard target) {
        if (target.isSealing()) {
            throw new ShardRefused(shard, "is already sealed");
        }
    }

    private void requireLength(ShardId shard, long sealed, long written) {
        if (sealed != written) {
            abort(shard);
            throw new ShardRefused(shard, "has " + written + " bytes, but the seal expects " + sealed);
        }
    }

    private void addUnit(ShardId shard, OpenShard target, RecordHeader unit, ByteBuffer... payload) {
        long location = appendOrAbort(shard, unit, payload);
        if (!shard.equals(lastLongShard) && target.segmentKeys().contains(RecordLocation.segmentOf(location))) {
            log.noteInterruptedRun();
        }
        if (unit.type() == RecordType.UNIT) {
            lastLongShard = shard;
        }
        target.add(location, unit.length(), clock.instant());
    }

    private long appendOrAbort(ShardId shard, RecordHeader header, ByteBuffer... payload) {
        try {
            return appender.append(header, payload);
        } catch (StorageFailure e) {
            abort(shard);
            throw e;
        }
    }

    private CompletableFuture<Void> publishWhenDurable(ShardId shard, OpenShard target) {
        target.markSealing();
        return commits.whenDurable(() -> open.remove(shard));
    }
}
