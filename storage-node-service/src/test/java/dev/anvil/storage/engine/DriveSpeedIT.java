package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.NodeId;
import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory.DirectIo;
import dev.anvil.storage.engine.disk.SharedFileSystemSpace;
import dev.anvil.storage.engine.disk.ZeroFiller;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the engine with direct writes to the same disk.
 * {@code -Djava.io.tmpdir} sets the folder.
 */
@RunsIn(Level.BY_HAND)
class DriveSpeedIT {
    private static final int WRITERS = 16;
    private static final int SMALL = 16 << 10;
    private static final int LARGE = 1 << 20;
    private static final Duration TIME = Duration.ofSeconds(6);
    /** Below the limit of a drive. */
    private static final int OPEN_AT_ONCE = 1_024;

    private static final int DEAD_SEGMENTS = 50;
    private static final int LARGE_COUNT = 512;

    private static final int MANY = Integer.getInteger("anvil.many-shards", 1_000_000);

    @TempDir
    private Path folder;

    private interface Step {
        void write(int writer, int count) throws IOException;
    }

    @Test
    void smallShardsShareTheirSyncs() throws Exception {
        double apart = perSecond(Thread.ofPlatform(), this::fileOfItsOwn);
        double bare = bareGroupCommit();
        double young = engine("young");
        leaveDeadSegments("old", DEAD_SEGMENTS);
        double old = engine("old");
        System.out.printf(
                "16 writers of 16 KiB, durable, per second: a file each %.0f, bare group commit %.0f, engine %.0f"
                        + " (%.1f times a file each, %.2f of the bare loop), with segments to write over %.0f (%.1f, %.2f)%n",
                apart, bare, young, young / apart, young / bare, old, old / apart, old / bare);
    }

    private double engine(String name) throws IOException, InterruptedException {
        byte[] bytes = new byte[SMALL];
        try (Drive drive = open(name)) {
            return perSecond(
                    Thread.ofVirtual(),
                    (_, _) -> drive.appendLast(
                                    ShardId.create(Instant.now()), UnitData.of(0, ByteBuffer.wrap(bytes)), SMALL)
                            .join());
        }
    }

    /**
     * Creates as many reusable segments as the measurement needs. A drive in use overwrites dead segments, while a new
     * one writes zeros first.
     */
    private void leaveDeadSegments(String name, int count) throws IOException {
        FileSystemDriveDirectory directory = new FileSystemDriveDirectory(
                Files.createDirectories(folder.resolve(name)),
                DirectIo.READS_AND_WRITES,
                1,
                new SharedFileSystemSpace());
        for (int i = 1; i <= count; i++) {
            try (DriveFile file = directory.create("spare-" + i)) {
                ZeroFiller.write(0, DriveSettings.DEFAULTS.segmentBytes(), file::write);
                file.sync();
            }
        }
    }

    @Test
    void largeRecordsReachTheSpeedOfTheDisk() throws Exception {
        byte[] bytes = new byte[LARGE];
        new SplittableRandom(1).nextBytes(bytes);
        double bare = 0;
        double young = 0;
        double old = 0;
        for (int round = 0; round < 3; round++) {
            bare = Math.max(bare, bareWrite(bytes));
            young = Math.max(young, largeShards("young-" + round, bytes));
            leaveDeadSegments("old-" + round, LARGE_COUNT / 64 + 1);
            old = Math.max(old, largeShards("old-" + round, bytes));
        }
        System.out.printf(
                "1 MiB records, MB/s: write and one sync at the end %.0f, engine with 32 MiB shards %.0f (%.2f),"
                        + " with segments to write over %.0f (%.2f)%n",
                bare, young, young / bare, old, old / bare);
    }

    private double largeShards(String name, byte[] bytes) throws IOException {
        try (Drive drive = open(name)) {
            long began = System.nanoTime();
            CompletableFuture<?> earlier = CompletableFuture.completedFuture(null);
            for (int i = 0; i < LARGE_COUNT / 32; i++) {
                ShardId shard = ShardId.create(Instant.now());
                for (int stripe = 0; stripe < 31; stripe++) {
                    drive.append(shard, UnitData.of(stripe, ByteBuffer.wrap(bytes)));
                }
                // Simulates two concurrent uploads: the next shard is written while the previous one is synced.
                earlier.join();
                earlier = drive.appendLast(shard, UnitData.of(31, ByteBuffer.wrap(bytes)), 32L * LARGE);
            }
            earlier.join();
            return LARGE_COUNT * (double) LARGE / (System.nanoTime() - began) * 1e3;
        }
    }

    @Test
    void driveWithAMillionShardsOpensQuickly() throws Exception {
        Superblock superblock = Superblock.create(NodeId.create());
        long heapBefore = heap();
        fill(superblock);
        long began = System.nanoTime();
        try (Drive drive = open("many", superblock)) {
            double seconds = (System.nanoTime() - began) / 1e9;
            assertThat(drive.status().shards()).isEqualTo(MANY);
            System.out.printf(
                    "%d shards: open again after %.2f s, %d bytes of heap each%n",
                    MANY, seconds, (heap() - heapBefore) / MANY);
        }
    }

    /** A separate method, so that nothing refers to the drive when the heap is measured. */
    private void fill(Superblock superblock) throws IOException, InterruptedException {
        byte[] bytes = new byte[100];
        try (Drive drive = open("many", superblock)) {
            Semaphore open = new Semaphore(OPEN_AT_ONCE);
            for (int i = 0; i < MANY; i++) {
                open.acquire();
                var _ = drive.appendLast(
                                ShardId.create(Instant.now()), UnitData.of(0, ByteBuffer.wrap(bytes)), bytes.length)
                        .whenComplete((_, _) -> open.release());
            }
            open.acquire(OPEN_AT_ONCE);
        }
    }

    private void fileOfItsOwn(int writer, int count) throws IOException {
        Path temporary = folder.resolve("shard-" + writer + "-" + count + ".tmp");
        try (FileChannel file = FileChannel.open(temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(SMALL));
            file.force(false);
        }
        Files.move(temporary, folder.resolve("shard-" + writer + "-" + count));
        try (FileChannel directory = FileChannel.open(folder, StandardOpenOption.READ)) {
            directory.force(true);
        }
    }

    /** Appends to a prepared file with one sync for all waiting writers, without the engine. */
    private double bareGroupCommit() throws Exception {
        try (FileChannel file =
                FileChannel.open(folder.resolve("bare"), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (int i = 0; i < 512; i++) {
                file.write(ByteBuffer.allocate(LARGE));
            }
            file.force(true);
            file.position(0);
            ReentrantLock appending = new ReentrantLock();
            ReentrantLock syncing = new ReentrantLock();
            long[] appended = {0};
            long[] synced = {0};
            return perSecond(Thread.ofPlatform(), (_, _) -> {
                long mine;
                appending.lock();
                try {
                    if (file.position() + SMALL > 512L * LARGE) {
                        file.position(0);
                    }
                    file.write(ByteBuffer.allocate(SMALL));
                    mine = ++appended[0];
                } finally {
                    appending.unlock();
                }
                syncing.lock();
                try {
                    if (synced[0] < mine) {
                        appending.lock();
                        long upTo = appended[0];
                        appending.unlock();
                        file.force(false);
                        synced[0] = upTo;
                    }
                } finally {
                    syncing.unlock();
                }
            });
        }
    }

    private double bareWrite(byte[] bytes) throws IOException {
        Path path = folder.resolve("bare-large");
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            long began = System.nanoTime();
            for (int i = 0; i < LARGE_COUNT; i++) {
                file.write(ByteBuffer.wrap(bytes));
            }
            file.force(false);
            return LARGE_COUNT * (double) LARGE / (System.nanoTime() - began) * 1e3;
        } finally {
            Files.delete(path);
        }
    }

    /**
     * @param kind the kind of threads: the engine is used by virtual threads, but syncing a file would block their
     * carriers
     */
    private static double perSecond(Thread.Builder kind, Step step) throws InterruptedException {
        LongAdder done = new LongAdder();
        AtomicInteger turn = new AtomicInteger();
        long began = System.nanoTime();
        long end = began + TIME.toNanos();
        try (ExecutorService writers = Executors.newThreadPerTaskExecutor(kind.factory())) {
            for (int writer = 0; writer < WRITERS; writer++) {
                int mine = writer;
                writers.execute(() -> {
                    try {
                        while (System.nanoTime() < end) {
                            step.write(mine, turn.getAndIncrement());
                            done.increment();
                        }
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
            }
            writers.shutdown();
            assertThat(writers.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        }
        return done.sum() / ((System.nanoTime() - began) / 1e9);
    }

    private Drive open(String name) throws IOException {
        return open(name, Superblock.create(NodeId.create()));
    }

    private Drive open(String name, Superblock superblock) throws IOException {
        Path path = Files.createDirectories(folder.resolve(name));
        FileSystemDriveDirectory directory =
                new FileSystemDriveDirectory(path, DirectIo.READS_AND_WRITES, 1, new SharedFileSystemSpace());
        SuperblockStore store = new SuperblockStore(directory);
        if (store.read().isEmpty()) {
            store.write(superblock);
        }
        return Drive.open(
                directory,
                superblock,
                DriveSettings.DEFAULTS,
                Duration.ZERO,
                InstantSource.system(),
                new SplittableRandom(3));
    }

    private static long heap() {
        for (int i = 0; i < 4; i++) {
            System.gc();
        }
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
