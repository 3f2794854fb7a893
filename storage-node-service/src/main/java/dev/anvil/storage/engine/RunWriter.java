package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.StorageFailure.DriveBusy;
import dev.anvil.storage.engine.StorageFailure.ShardNotOpen;
import dev.anvil.storage.engine.StorageFailure.ShardRefused;
import dev.anvil.storage.engine.disk.RunBuffers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the units of each shard, and appends them as <em>runs</em> that a rotating disk reads with one seek (ADR 68).
 * Otherwise concurrent uploads would alternate in the log. Thread-safe.
 *
 * <p>A run is written when it is long enough, when its shard ends or pauses, or when buffers are short and it is the
 * longest. One thread writes the runs in order, so uploads and the disk work at the same time. A failure reaches the
 * sender with its next unit, or with the seal.
 */
final class RunWriter {
    /** The length of a full run. With runs of this length, seeks take an eighth of the disk's time. */
    static final int RUN_BYTES = 8 << 20;

    static final Duration MAX_PAUSE = Duration.ofSeconds(3);

    private static final int MAX_UNITS_BETWEEN_SEALS = 128;

    private record BufferedUnit(ByteBuffer payload, Consumer<ByteBuffer> append) {}

    private static final class GatheredShard {
        private final ShardId id;
        private final List<BufferedUnit> run = new ArrayList<>();
        private Instant lastUnit = Instant.EPOCH;
        private @Nullable CompletableFuture<Void> turnToSeal;
        private volatile @Nullable StorageFailure failure;

        GatheredShard(ShardId id) {
            this.id = id;
        }
    }

    private final RunBuffers buffers;
    private Executor thread;
    private final ReentrantLock driveLock;
    private final Consumer<ShardId> abortInLog;
    private final DriveHealth health;
    private final DriveSettings settings;
    private final InstantSource clock;
    private final ReentrantLock runLock = new ReentrantLock(true);
    private final Map<ShardId, GatheredShard> shards = new HashMap<>();

    /**
     * The shards whose seals wait for their turn. {@link #discard} needs this map, because a deletion would not find
     * these shards in the log.
     */
    private final Map<ShardId, GatheredShard> finishing = new ConcurrentHashMap<>();

    private int gatheredUnits;

    /** The units that occupy a buffer: the gathered ones, and those of runs that wait for the disk. */
    private int heldUnits;

    private final AtomicInteger waitingRuns = new AtomicInteger();

    /** Only the writing thread uses this field and the next one. */
    private final List<CompletableFuture<Void>> waitingSeals = new ArrayList<>();

    private int unitsSinceSeals;
    private volatile CompletableFuture<Void> lastRun = CompletableFuture.completedFuture(null);

    RunWriter(
            RunBuffers buffers,
            Executor thread,
            ReentrantLock driveLock,
            Consumer<ShardId> abortInLog,
            DriveHealth health,
            DriveSettings settings,
            InstantSource clock) {
        this.buffers = buffers;
        this.thread = thread;
        this.driveLock = driveLock;
        this.abortInLog = abortInLog;
        this.health = health;
        this.settings = settings;
        this.clock = clock;
    }

    synchronized void setThread(Executor inOrder) {
        thread = inOrder;
    }

    /** Lets all units of a shard that begins now pass through this writer. */
    synchronized void begin(ShardId id) {
        if (shards.size() < settings.maxOpenShards()) {
            shards.computeIfAbsent(id, GatheredShard::new).lastUnit = clock.instant();
        }
    }

    synchronized boolean gathers(ShardId id) {
        return shards.containsKey(id);
    }

    /** Copies a unit, and passes the copy to {@code append} later. Returns false if the shard is not gathered. */
    synchronized boolean gather(ShardId id, int length, ByteBuffer data, Consumer<ByteBuffer> append) {
        GatheredShard shard = shards.get(id);
        if (shard == null) {
            return false;
        }
        if (length > buffers.unitBytes()) {
            throw new ShardRefused(id, "has a unit that is longer than its first one");
        }
        health.requireWritable();
        awaitBuffer();
        requireIntact(shard);
        ByteBuffer copy = buffers.take().put(data);
        shard.run.add(new BufferedUnit(copy.flip(), append));
        shard.lastUnit = clock.instant();
        heldUnits++;
        gatheredUnits++;
        if (shard.run.size() == RUN_BYTES / RunBuffers.BYTES) {
            submit(shard);
        }
        return true;
    }

    /** Calls {@code seal} after all units of the shard were appended. */
    CompletableFuture<Void> finish(ShardId id, Supplier<CompletableFuture<Void>> seal) {
        synchronized (this) {
            GatheredShard shard = shards.remove(id);
            if (shard != null) {
                finishing.put(id, shard);
                shard.turnToSeal = new CompletableFuture<>();
                CompletableFuture<Void> durable = shard.turnToSeal.thenCompose(_ -> {
                    finishing.remove(id);
                    requireIntact(shard);
                    return seal.get();
                });
                submit(shard);
                return durable;
            }
        }
        return seal.get();
    }

    /** Discards the units that are not in the log yet. */
    synchronized void discard(ShardId id) {
        GatheredShard shard = shards.containsKey(id) ? shards.remove(id) : finishing.get(id);
        if (shard != null) {
            shard.failure = new ShardNotOpen(id);
            takeRun(shard).forEach(this::release);
        }
    }

    synchronized void discardAll() {
        List.copyOf(shards.keySet()).forEach(this::discard);
    }

    /** Writes the units of paused uploads, so that they hold no memory, and forgets abandoned ones. */
    synchronized void writePaused() {
        Instant now = clock.instant();
        for (GatheredShard shard : List.copyOf(shards.values())) {
            if (shard.lastUnit.plus(settings.openShardLimit()).isBefore(now)) {
                discard(shard.id);
            } else if (!shard.run.isEmpty() && shard.lastUnit.plus(MAX_PAUSE).isBefore(now)) {
                submit(shard);
            }
        }
    }

    /** Completes when the runs that are due now are in the log or have failed. */
    CompletableFuture<Void> written() {
        return lastRun;
    }

    /**
     * Executes the appends while no other run can enter the log. Small shards still get in, because a short gap costs
     * no seek.
     */
    void asOneRun(Runnable appends) {
        runLock.lock();
        try {
            appends.run();
        } finally {
            runLock.unlock();
        }
    }

    private void awaitBuffer() {
        long deadline = System.nanoTime() + StallDetector.LIMIT.toNanos();
        try {
            for (makeRoom(); heldUnits >= buffers.perDrive(); makeRoom()) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    throw new DriveBusy("drive " + health.drive() + " has not completed earlier writes in time");
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new DriveBusy("the wait for drive " + health.drive() + " was interrupted");
        }
    }

    /**
     * Submits the longest run when seven eighths of the buffers hold gathered units. The last eighth takes the units
     * that arrive while the disk writes that run.
     */
    private void makeRoom() {
        if (gatheredUnits > buffers.perDrive() * 7 / 8) {
            submit(Collections.max(shards.values(), Comparator.comparingInt(shard -> shard.run.size())));
            // The maintenance usually writes the runs of paused uploads, but it may be busy with a long compaction.
            writePaused();
        }
    }

    private List<BufferedUnit> takeRun(GatheredShard shard) {
        List<BufferedUnit> run = List.copyOf(shard.run);
        shard.run.clear();
        gatheredUnits -= run.size();
        return run;
    }

    private void submit(GatheredShard shard) {
        List<BufferedUnit> run = takeRun(shard);
        CompletableFuture<Void> turn = shard.turnToSeal;
        waitingRuns.incrementAndGet();
        lastRun = CompletableFuture.runAsync(
                () -> {
                    asOneRun(() -> run.forEach(unit -> write(shard, unit)));
                    if (shard.failure != null) {
                        // This run may have opened the shard after its sender aborted it.
                        abortInLog.accept(shard.id);
                    }
                    if (turn != null) {
                        waitingSeals.add(turn);
                    }
                    sealIfDue(run.size());
                },
                thread);
    }

    /** Each seal starts a sync, so seals wait for the runs behind them, up to a limit, and then share one. */
    private void sealIfDue(int writtenUnits) {
        unitsSinceSeals += writtenUnits + 1;
        if (waitingRuns.decrementAndGet() == 0 || unitsSinceSeals >= MAX_UNITS_BETWEEN_SEALS) {
            driveLock.lock();
            try {
                waitingSeals.forEach(turn -> turn.complete(null));
            } finally {
                driveLock.unlock();
            }
            waitingSeals.clear();
            unitsSinceSeals = 0;
        }
    }

    private void write(GatheredShard shard, BufferedUnit unit) {
        try {
            health.requireWritable();
            if (shard.failure == null) {
                unit.append.accept(unit.payload);
            }
        } catch (StorageFailure e) {
            shard.failure = e;
        } catch (RuntimeException | Error e) {
            shard.failure = health.fail("writing a run", e);
        } finally {
            release(unit);
        }
    }

    private synchronized void release(BufferedUnit unit) {
        buffers.release(unit.payload);
        heldUnits--;
        notifyAll();
    }

    private static void requireIntact(GatheredShard shard) {
        StorageFailure failure = shard.failure;
        if (failure != null) {
            throw failure;
        }
    }
}
