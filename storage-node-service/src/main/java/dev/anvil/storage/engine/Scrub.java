package dev.anvil.storage.engine;

import dev.anvil.model.DailyWindow;
import dev.anvil.model.Urgency;
import dev.anvil.storage.engine.StorageFailure.ShardCorrupt;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.FileSystemDriveDirectory;
import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/**
 * Reads and verifies every record of every sealed shard, so that damage is found while the other shards of the blob
 * still exist. Corrupt shards are put into {@link Quarantine} by the read itself. Runs on one thread.
 *
 * <p>The units are read in the order in which they lie in the files, so small and interleaved shards cause no seeks.
 * Segments that are created during a scrub are left to the next one, because clients can write faster than it reads;
 * compaction verifies what it copies there.
 *
 * <p>It bypasses the page cache, which belongs to the clients and would hide damage on the disk. It reads one portion a
 * day as fast as the budget allows, and then lets the disk sleep.
 */
final class Scrub {
    /** This is 110 TB a year, which leaves clients 70 of the 180 TB for which NAS disks are rated. */
    static final long DAILY_BYTES = 300_000_000_000L;

    /** No rotating disk reads its portion in this time. Faster devices have no such rating, and continue until then. */
    private static final Duration MIN_DAILY_TIME = Duration.ofMinutes(15);

    private static final int BLOCK_BYTES = (int) FileSystemDriveDirectory.DIRECT_READ_BYTES;

    private static final Duration SAVE_EVERY = Duration.ofMinutes(1);

    private final DriveDirectory directory;
    private final SegmentTable segments;
    private final SegmentContents contents;
    private final ShardIndex index;
    private final RecordReader reader;
    private final Quarantine quarantine;
    private final Duration every;
    private final long dailyBytes;
    private final InstantSource clock;
    private final Pacer pacer;
    private final StallDetector stall;
    private final LongAdder verifiedBytes = new LongAdder();
    private volatile ScrubProgress progress;
    private Instant saved;
    private Instant nextPortion;
    private long portionBytes;
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    Scrub(
            DriveDirectory directory,
            SegmentTable segments,
            SegmentContents contents,
            ShardIndex index,
            RecordReader reader,
            Quarantine quarantine,
            Duration every,
            long dailyBytes,
            InstantSource clock,
            BooleanSupplier driveIsOpen) {
        this.directory = directory;
        this.segments = segments;
        this.contents = contents;
        this.index = index;
        this.reader = reader;
        this.quarantine = quarantine;
        this.every = every;
        this.dailyBytes = dailyBytes;
        this.clock = clock;
        this.stall = new StallDetector(clock, StallDetector.BACKGROUND_LIMIT);
        this.pacer = new Pacer(directory.space().budget(), () -> Urgency.BACKGROUND, stall, driveIsOpen);
        this.progress = ScrubProgress.readFrom(directory);
        this.saved = clock.instant();
        // The clock may have been wrong before the restart.
        this.nextPortion =
                progress.restsUntil().isAfter(saved.plus(Duration.ofDays(2))) ? saved : progress.restsUntil();
    }

    /** Returns the time until the next portion; zero if a restart has interrupted one. */
    Duration dueIn() {
        Instant due = progress.after() != 0 ? nextPortion : DailyWindow.LOCAL.next(progress.finished(), every);
        Duration left = Duration.between(clock.instant(), due);
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** Continues the scrub until it is complete, the portion is read, or the drive is closed. */
    void run() {
        stall.begin();
        try {
            verifyPortion();
        } finally {
            pacer.end();
        }
    }

    Optional<String> warning() {
        return stall.warning("the scrub");
    }

    private void verifyPortion() {
        if (progress.after() == 0) {
            progress = new ScrubProgress(0, index.totals().lastSegment, progress.finished());
        }
        Instant began = clock.instant();
        nextPortion = DailyWindow.LOCAL.next(began, every.toDays() == 0 ? every : Duration.ofDays(1));
        portionBytes = 0;
        ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES);
        try {
            for (Segment segment : remainingSegments()) {
                if (portionBytes >= dailyBytes / directory.driveCount() && hasPassed(MIN_DAILY_TIME, began)) {
                    progress = progress.restingUntil(nextPortion);
                    return;
                }
                Optional<List<ShardRecord>> live = contents.liveRecords(segment, pacer::proceed);
                if (live.isEmpty() || !verify(segment, live.get(), block)) {
                    return;
                }
            }
            progress = new ScrubProgress(0, 0, clock.instant());
        } finally {
            // Also saved if the drive fails. Otherwise the next scrub would fail at the same position.
            save();
        }
    }

    private List<Segment> remainingSegments() {
        return segments.all().stream()
                .filter(segment -> segment.liveBytes() > 0 && segment.number() <= progress.lastSegment())
                .filter(segment -> segment.key() >= RecordLocation.segmentOf(progress.after()))
                .sorted(Comparator.comparingInt(Segment::key))
                .toList();
    }

    /** Returns false if the scrub was stopped. */
    private boolean verify(Segment segment, List<ShardRecord> records, ByteBuffer block) {
        try (UncachedBlocks blocks = new UncachedBlocks(directory, segment.name(), block)) {
            for (ShardRecord unit : records) {
                if (unit.slot() < 0 || unit.location() <= progress.after()) {
                    continue;
                }
                if (!pacer.proceed()) {
                    return false;
                }
                verify(segment, unit, blocks);
                progress = new ScrubProgress(unit.location(), progress.lastSegment(), progress.finished());
                if (hasPassed(SAVE_EVERY, saved)) {
                    save();
                }
            }
            portionBytes += blocks.readBytes();
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    long verifiedBytes() {
        return verifiedBytes.sum();
    }

    /** Returns when the last complete scrub ended, or the epoch if there was none. */
    Instant finished() {
        return progress.finished();
    }

    private void verify(Segment segment, ShardRecord unit, UncachedBlocks blocks) {
        // Reading damaged sectors again takes long and has no benefit.
        if (quarantine.contains(unit.shard())) {
            return;
        }
        try {
            RecordReader.StoredRecord stored = reader.readUncached(segment, unit, blocks, this::bufferOf);
            verifiedBytes.add(stored.payload().remaining());
        } catch (ShardCorrupt _) {
            // The shard was deleted in the meantime, or it is corrupt and the reader has recorded that.
            return;
        }
    }

    private ByteBuffer bufferOf(int size) {
        if (buffer.capacity() < size) {
            buffer = ByteBuffer.allocate(size);
        }
        return buffer.slice(0, size);
    }

    private boolean hasPassed(Duration time, Instant since) {
        return Duration.between(since, clock.instant()).abs().compareTo(time) >= 0;
    }

    private void save() {
        saved = clock.instant();
        try {
            progress.writeTo(directory);
        } catch (IOException _) {
            // The drive is full or broken. The next scrub starts a little earlier than necessary.
            return;
        }
    }
}
