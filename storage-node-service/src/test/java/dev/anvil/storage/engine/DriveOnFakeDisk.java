package dev.anvil.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.NodeId;
import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.Shards.Shard;
import dev.anvil.storage.engine.disk.RunBuffers;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A drive without threads. Each step runs when the test calls it. */
final class DriveOnFakeDisk {
    private final SplittableRandom random = new SplittableRandom(42);
    private final Shards shards = new Shards(random);
    private final Superblock superblock = Superblock.create(NodeId.create());
    private final DriveSettings settings;
    final FakeDisk disk = new FakeDisk(random);
    volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");
    Drive drive;

    DriveOnFakeDisk(DriveSettings settings) throws IOException {
        this(settings, RunBuffers.NONE);
    }

    DriveOnFakeDisk(DriveSettings settings, RunBuffers buffers) throws IOException {
        disk.rotate(buffers);
        this.settings = settings;
        new SuperblockStore(disk).write(superblock);
        drive = open();
    }

    private Drive open() throws IOException {
        return Drive.openWithoutThreads(disk, superblock, settings, () -> now, random);
    }

    void restart() throws IOException {
        drive = open();
    }

    void rebuild() throws IOException {
        disk.index().discard();
        restart();
    }

    /** Runs maintenance until it has nothing left to do. */
    void settle() {
        for (int rounds = 0; drive.maintain() || drive.wipe(); rounds++) {
            assertThat(rounds).as("rounds of maintenance").isLessThan(10_000);
        }
    }

    /** Writes shards with one unit each. */
    List<Shard> fill(int count, int length) {
        return Stream.generate(() -> sealed(length)).limit(count).toList();
    }

    Shard sealed(int... lengths) {
        Shard shard = shards.shard(lengths);
        CompletableFuture<Void> done = Shards.write(drive, shard, false);
        drive.commit();
        assertThat(done).isCompleted();
        return shard;
    }

    void delete(Collection<Shard> gone) {
        List<ShardId> ids = gone.stream().map(Shard::id).toList();
        CompletableFuture<Integer> done = drive.delete(ids);
        drive.commit();
        assertThat(done).isCompletedWithValue(ids.size());
    }

    void assertReadable(Collection<Shard> kept) {
        for (Shard shard : kept) {
            assertThat(Shards.read(drive, shard.id()).toArray(new byte[0][]))
                    .isDeepEqualTo(shard.units().toArray(new byte[0][]));
        }
    }
}
