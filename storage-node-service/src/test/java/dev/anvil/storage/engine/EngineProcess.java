package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory.DirectIo;
import dev.anvil.storage.engine.disk.SharedFileSystemSpace;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Writes and deletes shards on a real drive until it is killed, and prints the acknowledgements: {@code + id} for a
 * sealed shard, at the latest before its deletion is requested, {@code ? id} when the deletion is requested,
 * {@code - id} when it is durable.
 */
final class EngineProcess {
    static final int WRITERS = 8;
    static final int KEPT_PER_WRITER = 50;
    static final DriveSettings SETTINGS =
            new DriveSettings(4 << 20, 1 << 20, 1 << 20, 0, 4096, Duration.ofMinutes(10), 0.3, Duration.ofMillis(50));

    private EngineProcess() {}

    public static void main(String[] args) throws Exception {
        FileSystemDriveDirectory directory = new FileSystemDriveDirectory(
                Path.of(args[0]), DirectIo.READS_AND_WRITES, 1, new SharedFileSystemSpace());
        Superblock superblock = new SuperblockStore(directory).read().orElseThrow();
        SplittableRandom random = new SplittableRandom(Long.parseLong(args[1]));
        Drive drive =
                Drive.open(directory, superblock, SETTINGS, Duration.ofDays(1), InstantSource.system(), random.split());
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.US_ASCII);
        for (int i = 0; i < WRITERS; i++) {
            SplittableRandom ofWriter = random.split();
            Thread.ofPlatform().start(() -> write(drive, ofWriter, out));
        }
    }

    private static void write(Drive drive, SplittableRandom random, PrintStream out) {
        Deque<ShardId> mine = new ArrayDeque<>();
        while (true) {
            ShardId id = ShardId.create(Instant.now());
            int units = random.nextInt(5) == 0 ? random.nextInt(2, 5) : 1;
            int length = random.nextInt(1, random.nextInt(8) == 0 ? 400_000 : 60_000);
            for (int stripe = 0; stripe < units - 1; stripe++) {
                drive.append(id, UnitData.of(stripe, content(id, stripe, length)));
            }
            drive.appendLast(id, UnitData.of(units - 1, content(id, units - 1, length)), (long) units * length)
                    .join();
            out.println("+ " + id);
            mine.add(id);
            if (mine.size() > KEPT_PER_WRITER) {
                ShardId old = mine.removeFirst();
                out.println("? " + old);
                drive.delete(List.of(old)).join();
                out.println("- " + old);
            }
        }
    }

    /** Returns the content of the unit, which depends only on its name. */
    static ByteBuffer content(ShardId id, int stripe, int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(id.value().getLeastSignificantBits() + stripe).nextBytes(bytes);
        return ByteBuffer.wrap(bytes);
    }
}
