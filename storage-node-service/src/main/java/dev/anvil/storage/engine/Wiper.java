package dev.anvil.storage.engine;

import dev.anvil.model.WipeSchedule;
import dev.anvil.storage.engine.disk.DiskFullException;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.disk.ZeroFiller;
import dev.anvil.storage.engine.segment.DeadRanges.Range;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Removes the content of dead records from the files of a drive. Compaction alone would leave it beside live records
 * for ever. When a pass is complete, no file contains a record that was dead at its beginning (ADR 35).
 *
 * <p>A pass overwrites these records with zeros where they are, and removes what reused files contain of their earlier
 * segments. The death of a record is durable before it is overwritten, and footers and deletions are not changed, so a
 * crash at any point leaves the same index. Recovery finds the remaining work by the {@link WipeCheckpoint}.
 *
 * <p>Runs on the thread of compaction, so no segment is dropped during a step.
 */
final class Wiper {
    /** For the rate limit, a write counts with at least this size, because it may need a seek. */
    private static final long MIN_WRITE_COST = 64 << 10;

    private static final long SYNC_COST = 1 << 20;

    /** The header of the first record stays, because recovery needs its salt if the segment's header is damaged. */
    private static final long FIRST_PAYLOAD = 2L * RecordHeader.SIZE;

    private final DriveDirectory directory;
    private final SegmentLog log;
    private final SpareSegments spares;
    private final WipeCheckpoint checkpoint;
    private final ReadErrorClassifier errors;
    private final ReentrantLock lock;
    private final InstantSource clock;
    private final Compaction.RateLimiter rateLimiter;

    private Instant began = Instant.EPOCH;
    private boolean running;
    private boolean incomplete;
    private int nextCheckpoint;
    private volatile Instant wipedUntil = Instant.EPOCH;

    Wiper(
            DriveDirectory directory,
            SegmentLog log,
            SpareSegments spares,
            WipeCheckpoint checkpoint,
            ReadErrorClassifier errors,
            ReentrantLock lock,
            InstantSource clock,
            Compaction.RateLimiter rateLimiter) {
        this.directory = directory;
        this.log = log;
        this.spares = spares;
        this.checkpoint = checkpoint;
        this.errors = errors;
        this.lock = lock;
        this.clock = clock;
        this.rateLimiter = rateLimiter;
    }

    /** Returns the beginning of the last complete pass, or the epoch if there was none since the drive was opened. */
    Instant wipedUntil() {
        return wipedUntil;
    }

    /** Begins a pass if one is due, and continues it for about this many bytes. Returns whether work remains. */
    boolean step(long bytes) throws IOException {
        if (!running) {
            // A clock that was set back must not postpone the pass.
            if (Duration.between(began, clock.instant()).abs().compareTo(WipeSchedule.INTERVAL) < 0) {
                return false;
            }
            begin();
        }
        long spent = 0;
        for (var next = log.takeRangesToWipe(); next != null; next = log.takeRangesToWipe()) {
            List<Range> ranges = next.getValue().merged();
            if (!wipe(next.getKey(), ranges)) {
                incomplete = true;
                return false;
            }
            spent += SYNC_COST + ranges.stream().mapToLong(Wiper::cost).sum();
            if (spent >= bytes) {
                return true;
            }
        }
        running = false;
        if (!incomplete) {
            wipedUntil = began;
            checkpoint.advanceTo(nextCheckpoint);
        }
        return false;
    }

    private void begin() throws IOException {
        Instant now = clock.instant();
        // This comes first, so that no such file becomes the active segment after that was examined.
        spares.deleteUsed();
        lock.lock();
        try {
            nextCheckpoint = log.beginWipe();
        } finally {
            lock.unlock();
        }
        began = now;
        running = true;
        incomplete = false;
    }

    /** Returns false if the drive is being closed. */
    private boolean wipe(Segment segment, List<Range> ranges) {
        // The segment's own file may have been opened for sequential writes only.
        try (DriveFile file = directory.open(segment.name())) {
            if (!isFileOf(segment, file)) {
                leaveToCompaction(segment, ranges);
                return true;
            }
            for (Range range : ranges) {
                ZeroFiller.write(Math.max(FIRST_PAYLOAD, range.from()), range.upTo(), file::write);
                if (!rateLimiter.pauseAfter(cost(range))) {
                    return false;
                }
            }
            file.sync();
        } catch (DiskFullException _) {
            // A file system with copy-on-write needs space to overwrite bytes.
            leaveToCompaction(segment, ranges);
        } catch (IOException e) {
            // Writing a part of a page reads it first, so this may be one bad sector and not a failure of the drive.
            leaveToCompaction(segment, ranges);
            errors.add(segment.name(), ranges.getFirst().from(), e);
        }
        return rateLimiter.pauseAfter(SYNC_COST);
    }

    /** The name may lead to another file by now, for example if another drive was mounted in the folder. */
    private static boolean isFileOf(Segment segment, DriveFile file) throws IOException {
        for (long position = 0; position < FIRST_PAYLOAD; position += RecordHeader.SIZE) {
            ByteBuffer header = ByteBuffer.allocate(RecordHeader.SIZE);
            file.read(position, header);
            if (RecordHeader.decode(header.flip(), segment.salt(), position) != null) {
                return true;
            }
        }
        return false;
    }

    /** Lets compaction delete the file. If it still exists in the next pass, that tries again. */
    private void leaveToCompaction(Segment segment, List<Range> ranges) {
        incomplete = true;
        lock.lock();
        try {
            segment.markDamaged();
            log.markStale(segment);
            ranges.forEach(range -> log.addDeadRange(segment, range.from(), range.upTo()));
        } finally {
            lock.unlock();
        }
    }

    private static long cost(Range range) {
        return Math.max(MIN_WRITE_COST, range.upTo() - range.from());
    }
}
