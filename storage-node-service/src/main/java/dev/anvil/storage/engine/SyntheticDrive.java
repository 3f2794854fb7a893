package dev.anvil.storage.engine;

import dev.anvil.model.EphemeralMode;
import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory.DirectIo;
import dev.anvil.storage.engine.disk.SharedFileSystemSpace;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.RecordType;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.SegmentEntry;
import dev.anvil.storage.engine.segment.SegmentFooter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * Makes stopped drives old or full for {@code anvil bench size}, which starts this class with the arguments
 * {@code age DAYS NOW FOLDER...} or {@code fill SHARDS NOW FOLDER...}.
 */
public final class SyntheticDrive {
    private static final int HOLLOW_SHARD_BYTES = 256 << 10;
    private static final int HOLLOW_SHARDS_PER_SEGMENT = 1_000;
    private static final int ARCHIVE_SHARDS = 20_000;
    private static final int DAILY_SHARDS = 500;
    private static final int DAYS_UNTIL_EXPIRY = 7;
    private static final int SMALL_SHARD_BYTES = 200;

    /** A segment holds about as many small shards as one of a large disk holds real ones. */
    private static final DriveSettings SCALED_DOWN =
            new DriveSettings(128 << 10, 0, 8 << 20, 0, 4096, Duration.ofHours(1), 0.5, Duration.ofSeconds(1));

    private final RandomGenerator random = new SecureRandom();
    private final DriveDirectory directory;
    private final Superblock superblock;
    private Instant now;

    public SyntheticDrive(Path folder, Instant now) throws IOException {
        this.directory = new FileSystemDriveDirectory(folder, DirectIo.NONE, 1, new SharedFileSystemSpace());
        this.superblock =
                new SuperblockStore(directory).read().orElseThrow(() -> new IOException(folder + " is not a drive"));
        this.now = now;
    }

    public static void main(String[] arguments) throws IOException {
        // The benchmark deletes these drives, and syncs would take most of its time.
        EphemeralMode.enable();
        long amount = Long.parseLong(arguments[1]);
        for (String folder : List.of(arguments).subList(3, arguments.length)) {
            SyntheticDrive drive = new SyntheticDrive(Path.of(folder), Instant.parse(arguments[2]));
            switch (arguments[0]) {
                case "age" -> drive.age(amount);
                case "fill" -> drive.fill(amount);
                default -> throw new IllegalArgumentException("give age or fill, not " + arguments[0]);
            }
        }
    }

    /** Adds sparse segments that have only a header and a footer, and discards the index. */
    public void fill(long shards) throws IOException {
        int number = Arrays.stream(DriveListing.of(directory).segments()).reduce(0, Math::max);
        for (long left = shards; left > 0; left -= HOLLOW_SHARDS_PER_SEGMENT) {
            now = now.plusMillis(1);
            writeHollowSegment(++number, Math.min(left, HOLLOW_SHARDS_PER_SEGMENT));
        }
        try (var index = directory.openIndex(superblock.drive())) {
            index.discard();
        }
    }

    private void writeHollowSegment(int number, long shards) throws IOException {
        SegmentFooter footer = new SegmentFooter();
        long end = RecordHeader.SIZE;
        for (long i = 0; i < shards; i++) {
            UUID id = ShardId.create(now).value();
            SegmentEntry entry = new SegmentEntry(
                    RecordType.LAST_UNIT,
                    id.getMostSignificantBits(),
                    id.getLeastSignificantBits(),
                    0,
                    HOLLOW_SHARD_BYTES,
                    HOLLOW_SHARD_BYTES,
                    end);
            footer.add(entry);
            end = entry.end();
        }
        long salt = random.nextLong();
        try (DriveFile file = directory.create(Segment.nameOf(number))) {
            file.write(0, SegmentLog.segmentHeader(superblock.drive(), number).encode(salt, 0));
            footer.writeTo(file, salt, end);
        }
    }

    /** Runs the engine: each day writes shards that expire after a week, and deletes one shard of an archive. */
    void age(long days) throws IOException {
        now = now.minus(Duration.ofDays(days));
        try (Drive drive = Drive.openWithoutThreads(directory, superblock, SCALED_DOWN, () -> now, random)) {
            List<ShardId> archive = write(drive, ARCHIVE_SHARDS);
            List<List<ShardId>> recent = new ArrayList<>();
            for (long day = 0; day < days; day++) {
                now = now.plus(Duration.ofDays(1));
                recent.add(write(drive, DAILY_SHARDS));
                List<ShardId> expired = day < DAYS_UNTIL_EXPIRY ? new ArrayList<>() : recent.removeFirst();
                expired.add(archive.remove(random.nextInt(archive.size())));
                var deleted = drive.delete(expired);
                drive.commit();
                deleted.join();
                boolean more = true;
                while (more) {
                    more = drive.maintain() || drive.wipe();
                }
            }
        }
    }

    private List<ShardId> write(Drive drive, int count) {
        List<ShardId> shards = new ArrayList<>();
        while (shards.size() < count) {
            ShardId shard = ShardId.create(now);
            var sealed =
                    drive.appendLast(shard, UnitData.of(0, ByteBuffer.allocate(SMALL_SHARD_BYTES)), SMALL_SHARD_BYTES);
            shards.add(shard);
            if (shards.size() % DAILY_SHARDS == 0) {
                drive.commit();
                sealed.join();
            }
        }
        return shards;
    }
}
