package dev.anvil.blob;

import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/** Drives in memory with configurable failures. */
final class FakeDrives implements DrivesClient {
    private final AtomicInteger lending = new AtomicInteger();
    private final AtomicInteger lent = new AtomicInteger();

    /** The failure of a drive. */
    enum Trouble {
        NONE,
        /** The drive does not answer. */
        DEAD,
        /** Accepts units, and then refuses the shard. */
        FULL,
        /** Accepts one unit, and then fails. */
        FAILS_AFTER_FIRST_UNIT,
        /** Answers no read, and seals only in {@link #answerAtOnce}. */
        SILENT,
        /** Reports a wrong checksum for the second unit, or for the only one. */
        CORRUPT
    }

    static final class FakeDrive {
        final Map<ShardId, List<byte[]>> sealed = new ConcurrentHashMap<>();
        final Map<ShardId, List<byte[]>> open = new ConcurrentHashMap<>();
        final List<Runnable> unanswered = new ArrayList<>();
        /** The stripes whose units are corrupt in every shard. The other units can be read. */
        final Set<Integer> corruptStripes = ConcurrentHashMap.newKeySet();

        volatile Trouble trouble = Trouble.NONE;
        volatile boolean promising = true;
        volatile boolean suspect;
        volatile boolean slow;
        volatile boolean rotating;
        volatile Distance distance = Distance.OTHER_ZONE;
        volatile int node;
        volatile int reads;
        volatile int largestCredit;
        /** The stripe at which one read fails. The drive recovers immediately. */
        volatile int failsOnceAt = -1;
    }

    final Map<DriveId, FakeDrive> drives = new ConcurrentHashMap<>();

    /** A shard id is never used twice, because the cleanup of the first use could delete the second shard. */
    private final Set<ShardId> usedIds = ConcurrentHashMap.newKeySet();

    List<DriveId> add(int count) {
        List<DriveId> added = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            DriveId id = DriveId.create();
            drives.put(id, new FakeDrive());
            added.add(id);
        }
        return added;
    }

    FakeDrive get(DriveId id) {
        FakeDrive drive = drives.get(id);
        if (drive == null) {
            throw new ShardException(ShardFailure.DRIVE_UNKNOWN, "no drive " + id);
        }
        return drive;
    }

    int sealedShards() {
        return drives.values().stream().mapToInt(drive -> drive.sealed.size()).sum();
    }

    int openShards() {
        return drives.values().stream().mapToInt(drive -> drive.open.size()).sum();
    }

    @Override
    public synchronized boolean isLikelyReachable(DriveId drive) {
        return get(drive).promising;
    }

    @Override
    public boolean isSuspect(DriveId drive) {
        return get(drive).suspect;
    }

    @Override
    public boolean isSlow(DriveId drive) {
        return get(drive).slow;
    }

    @Override
    public Distance distanceTo(DriveId drive) {
        return get(drive).distance;
    }

    @Override
    public boolean isRotating(DriveId drive) {
        return get(drive).rotating;
    }

    @Override
    public Object nodeOf(DriveId drive) {
        return get(drive).node;
    }

    /** Ends all troubles. A writer that chooses drives sees either all of the answers or none. */
    synchronized void answerAtOnce() {
        for (FakeDrive drive : drives.values()) {
            synchronized (drive) {
                drive.trouble = Trouble.NONE;
                drive.unanswered.forEach(Runnable::run);
                drive.unanswered.clear();
            }
        }
    }

    @Override
    public ShardWriter write(DriveId id, ShardId shard, Duration timeout, SilenceTimer silenceTimer) {
        if (!usedIds.add(shard)) {
            throw new AssertionError("the id of shard " + shard + " is used again");
        }
        FakeDrive drive = get(id);
        if (drive.trouble == Trouble.DEAD) {
            throw new ShardException(ShardFailure.UNREACHABLE, "dead");
        }
        List<byte[]> units = new ArrayList<>();
        drive.open.put(shard, units);
        return new FakeWriter(drive, shard, units);
    }

    private record FakeWriter(FakeDrive drive, ShardId shard, List<byte[]> units) implements ShardWriter {
        @Override
        public void append(byte[] array, int offset, int length) {
            if (drive.trouble == Trouble.DEAD
                    || (drive.trouble == Trouble.FAILS_AFTER_FIRST_UNIT && !units.isEmpty())) {
                throw new ShardException(ShardFailure.DRIVE_FAILED, "failed");
            }
            units.add(Arrays.copyOfRange(array, offset, offset + length));
        }

        @Override
        public CompletableFuture<Void> appendAndSeal(byte[] array, int offset, int length) {
            append(array, offset, length);
            return seal();
        }

        @Override
        public CompletableFuture<Void> seal() {
            synchronized (drive) {
                return answerToSeal();
            }
        }

        private CompletableFuture<Void> answerToSeal() {
            return switch (drive.trouble) {
                case DEAD, FAILS_AFTER_FIRST_UNIT ->
                    CompletableFuture.failedFuture(new ShardException(ShardFailure.DRIVE_FAILED, "failed"));
                case FULL -> CompletableFuture.failedFuture(new ShardException(ShardFailure.DRIVE_FULL, "full"));
                case SILENT -> {
                    CompletableFuture<Void> answer = new CompletableFuture<>();
                    drive.unanswered.add(() -> answer.complete(seal().join()));
                    yield answer;
                }
                case NONE, CORRUPT -> {
                    drive.open.remove(shard);
                    drive.sealed.put(shard, units);
                    yield CompletableFuture.completedFuture(null);
                }
            };
        }

        @Override
        public void abort() {
            drive.open.remove(shard);
        }
    }

    /** Returns the number of units that readers have not released yet. */
    int lentUnits() {
        return lent.get();
    }

    @Override
    public ShardRead read(ShardUnitRange range, ShardRead.Listener listener) {
        FakeRead read = new FakeRead(get(range.shard().drive()), range, listener);
        Thread.startVirtualThread(read);
        return read;
    }

    private final class FakeRead implements ShardRead, Runnable {
        private final FakeDrive drive;
        private final ShardUnitRange range;
        private final Listener listener;
        private final Semaphore credit = new Semaphore(0);
        private volatile boolean cancelled;

        FakeRead(FakeDrive drive, ShardUnitRange range, Listener listener) {
            this.drive = drive;
            this.range = range;
            this.listener = listener;
            drive.reads++;
        }

        @Override
        public void run() {
            List<byte[]> units = drive.sealed.get(range.shard().shard());
            if (drive.trouble == Trouble.DEAD) {
                listener.onFailure(new ShardException(ShardFailure.UNREACHABLE, "dead"));
                return;
            }
            if (units == null) {
                listener.onFailure(new ShardException(ShardFailure.SHARD_UNKNOWN, "not there"));
                return;
            }
            for (int stripe = range.firstStripe(); stripe < range.firstStripe() + range.stripes(); stripe++) {
                credit.acquireUninterruptibly();
                if (cancelled || drive.trouble == Trouble.SILENT) {
                    return;
                }
                if (drive.failsOnceAt == stripe) {
                    drive.failsOnceAt = -1;
                    listener.onFailure(new ShardException(ShardFailure.UNREACHABLE, "connection reset"));
                    return;
                }
                if (drive.corruptStripes.contains(stripe)
                        || (drive.trouble == Trouble.CORRUPT && (stripe > 0 || units.size() == 1))) {
                    listener.onFailure(new ShardException(ShardFailure.CORRUPT, "checksum"));
                    return;
                }
                listener.onUnit(new FetchedUnit(stripe, lend(units.get(stripe))));
            }
        }

        /** Returns units in arrays and in off-heap memory. A released buffer is overwritten immediately. */
        private PooledBytes lend(byte[] unit) {
            ByteBuffer memory = lending.incrementAndGet() % 2 == 0
                    ? ByteBuffer.allocate(unit.length + 7)
                    : ByteBuffer.allocateDirect(unit.length + 7);
            memory.put(5, unit);
            lent.incrementAndGet();
            return PooledBytes.of(memory.slice(5, unit.length), () -> {
                for (int at = 0; at < memory.capacity(); at++) {
                    memory.put(at, (byte) ~memory.get(at));
                }
                lent.decrementAndGet();
            });
        }

        @Override
        public void request(int units) {
            credit.release(units);
            drive.largestCredit = Math.max(drive.largestCredit, credit.availablePermits());
        }

        @Override
        public void cancel() {
            cancelled = true;
            credit.release(range.stripes());
        }
    }

    @Override
    public void delete(DriveId id, List<ShardId> shards, ShardDeletionReason reason, Duration timeout) {
        shards.forEach(get(id).sealed::remove);
    }
}
