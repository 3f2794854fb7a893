package dev.anvil.gateway.memory;

import dev.anvil.blob.DrivesClient;
import dev.anvil.blob.FetchedUnit;
import dev.anvil.blob.PooledBytes;
import dev.anvil.blob.ShardDeletionReason;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.ShardRead;
import dev.anvil.blob.ShardUnitRange;
import dev.anvil.blob.ShardWriter;
import dev.anvil.blob.SilenceTimer;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.placement.DriveState;
import dev.anvil.placement.PlacementDrive;
import dev.anvil.placement.PlacementView;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/** Six drives in memory. */
public final class MemoryDrives implements DrivesClient {
    public final List<DriveId> ids = Stream.generate(DriveId::create).limit(6).toList();
    private final Map<ShardId, List<byte[]>> sealed = new ConcurrentHashMap<>();
    private final Set<DriveId> dead = ConcurrentHashMap.newKeySet();

    public PlacementView view() {
        return new PlacementView(ids.stream()
                .map(id -> new PlacementDrive(id, new NodeId(id.value()), "", 1, DriveState.UP))
                .toList());
    }

    public int shards() {
        return sealed.size();
    }

    /** Waits until the last shard is deleted. Writers delete shards in the background. */
    public synchronized void awaitEmpty() {
        long deadline = System.nanoTime() + Duration.ofSeconds(10).toNanos();
        while (!sealed.isEmpty()) {
            long left = (deadline - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                throw new AssertionError(sealed.size() + " shards are still on the drives");
            }
            try {
                wait(left);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    public void loseEverything() {
        sealed.clear();
    }

    /** Simulates a repair: every shard of the blob gets a new id, and the old shard is deleted. */
    public BlobLayout move(BlobLayout layout) {
        Map<Integer, ShardPlacement> moved = new HashMap<>();
        layout.shards().forEach((slot, placement) -> {
            ShardId fresh = ShardId.create(Instant.now());
            sealed.put(fresh, Objects.requireNonNull(sealed.remove(placement.shard())));
            moved.put(slot, new ShardPlacement(placement.drive(), fresh));
        });
        return new BlobLayout(layout.blob(), layout.length(), layout.scheme(), layout.unitBytes(), moved);
    }

    public void kill(int drives) {
        dead.addAll(ids.subList(0, drives));
    }

    @Override
    public boolean isLikelyReachable(DriveId drive) {
        return !dead.contains(drive);
    }

    @Override
    public ShardWriter write(DriveId drive, ShardId shard, Duration timeout, SilenceTimer silenceTimer) {
        if (dead.contains(drive)) {
            throw new ShardException(ShardFailure.UNREACHABLE, "dead");
        }
        return new Writer(shard, new ArrayList<>());
    }

    @Override
    public ShardRead read(ShardUnitRange range, ShardRead.Listener listener) {
        Reader reader = new Reader(range, listener);
        Thread.startVirtualThread(reader);
        return reader;
    }

    @Override
    public synchronized void delete(DriveId drive, List<ShardId> shards, ShardDeletionReason reason, Duration timeout) {
        shards.forEach(sealed::remove);
        notifyAll();
    }

    private final class Writer implements ShardWriter {
        private final ShardId shard;
        private final List<byte[]> units;

        Writer(ShardId shard, List<byte[]> units) {
            this.shard = shard;
            this.units = units;
        }

        @Override
        public void append(byte[] array, int offset, int length) {
            units.add(Arrays.copyOfRange(array, offset, offset + length));
        }

        @Override
        public CompletableFuture<Void> appendAndSeal(byte[] array, int offset, int length) {
            append(array, offset, length);
            return seal();
        }

        @Override
        public CompletableFuture<Void> seal() {
            sealed.put(shard, units);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void abort() {}
    }

    private final class Reader implements ShardRead, Runnable {
        private final ShardUnitRange range;
        private final Listener listener;
        private final Semaphore credit = new Semaphore(0);
        private volatile boolean cancelled;

        Reader(ShardUnitRange range, Listener listener) {
            this.range = range;
            this.listener = listener;
        }

        @Override
        public void run() {
            if (dead.contains(range.shard().drive())) {
                listener.onFailure(new ShardException(ShardFailure.UNREACHABLE, "dead"));
                return;
            }
            List<byte[]> units = sealed.get(range.shard().shard());
            if (units == null) {
                listener.onFailure(new ShardException(ShardFailure.SHARD_UNKNOWN, "unknown shard"));
                return;
            }
            for (int stripe = range.firstStripe(); stripe < range.firstStripe() + range.stripes(); stripe++) {
                credit.acquireUninterruptibly();
                if (cancelled) {
                    return;
                }
                listener.onUnit(new FetchedUnit(stripe, PooledBytes.of(copy(units.get(stripe)), () -> {})));
            }
        }

        @Override
        public void request(int units) {
            credit.release(units);
        }

        @Override
        public void cancel() {
            cancelled = true;
            credit.release();
        }
    }

    /** Drives in the same process lend memory outside the heap. */
    private static ByteBuffer copy(byte[] unit) {
        return ByteBuffer.allocateDirect(unit.length).put(unit).flip();
    }
}
