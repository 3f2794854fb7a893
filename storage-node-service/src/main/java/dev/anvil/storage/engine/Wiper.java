package dev.anvil.storage.engine;

import dev.anvil.model.WipeSchedule;
import dev.anvil.storage.engine.disk.DiskFullException;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.DriveFile;
import dev.anvil.storage.engine.disk.ReadableFile;
import dev.anvil.storage.engine.disk.ZeroFiller;
import dev.anvil.storage.engine.segment.RecordHeader;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.SegmentScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Removes the content of dead records from the files of a drive. Compaction alone would leave it beside live records
 * for ever. When a pass is complete, no file contains a record that was dead at its beginning (ADR 5).
 *
 * <p>A pass overwrites these records with zeros where they are, and removes what reused files contain of their earlier
 * segments. The death of a record is durable before it is overwritten, and footers and deletions are not changed, so a
 * crash at any point leaves the same index. The index lists the remaining work, and a rebuild finds it by the
 * {@linkplain StoredNumber#wiped checkpoint}.
 *
 * <p>Runs on the thread of compaction, so no segment is dropped during a step.
 */
final class Wiper {
    /** A write counts with at least this size, because it may need a seek. */
    private static final long MIN_WRITE_COST = 64 << 10;

    /** The disk does the work during the sync, which must be a short step for the budget. */
    private static final int WRITES_PER_SYNC = 8;

    private static final long SYNC_COST = 1 << 20;
    private static final int RANGES_PER_SYNC = 8_192;

    /** The header of the first record stays, because it has the salt if the segment's header is damaged. */
    private static final long FIRST_PAYLOAD = 2L * RecordHeader.SIZE;

    private final DriveDirectory directory;
    private final SegmentLog log;
    private final SegmentTable segments;
    private final ShardIndex index;
    private final GroupCommit commits;
    private final DriveHealth health;
    private final SpareSegments spares;
    private final StoredNumber checkpoint;
    private final HeldSegments held;
    private final ReadErrorClassifier errors;
    private final ReentrantLock lock;
    private final InstantSource clock;
    private final Pacer pacer;

    private Instant began = Instant.EPOCH;
    private boolean running;
    private boolean incomplete;

    /** The pass covers the segments before this one. */
    private int endSegment;

    private int nextSegment;
    private long nextOffset;
    private long writes;
    private volatile Instant wipedUntil = Instant.EPOCH;

    Wiper(
            DriveDirectory directory,
            SegmentLog log,
            SegmentTable segments,
            ShardIndex index,
            GroupCommit commits,
            DriveHealth health,
            SpareSegments spares,
            StoredNumber checkpoint,
            HeldSegments held,
            ReadErrorClassifier errors,
            ReentrantLock lock,
            InstantSource clock,
            Pacer pacer) {
        this.directory = directory;
        this.log = log;
        this.segments = segments;
        this.index = index;
        this.commits = commits;
        this.health = health;
        this.spares = spares;
        this.checkpoint = checkpoint;
        this.held = held;
        this.errors = errors;
        this.lock = lock;
        this.clock = clock;
        this.pacer = pacer;
    }

    /** Returns the beginning of the last complete pass, or the epoch if there was none since the drive was opened. */
    Instant wipedUntil() {
        return wipedUntil;
    }

    /** Returns whether the current pass is responsible for this segment. */
    boolean isWiping(Segment segment) {
        return running && segment.number() < endSegment;
    }

    /** Begins a pass if one is due, and continues it for about the bytes of a segment. Returns whether work remains. */
    boolean step(long bytes) throws IOException {
        if (!running) {
            // A clock that was set back must not postpone the pass.
            if (Duration.between(began, clock.instant()).abs().compareTo(WipeSchedule.INTERVAL) < 0) {
                return false;
            }
            begin(bytes / 4);
        }
        long spent = 0;
        while (spent < bytes) {
            List<DeadRange> ranges = index.deadRanges(nextSegment, nextOffset, endSegment, RANGES_PER_SYNC);
            if (ranges.isEmpty()) {
                finish();
                return false;
            }
            nextSegment = ranges.getLast().segment();
            nextOffset = ranges.getLast().from() + 1;
            Segment segment = segments.withNumber(nextSegment);
            if (segment == null || segment.salt() != ranges.getFirst().salt()) {
                markWiped(ranges);
            } else if (wipe(segment, ranges)) {
                spent +=
                        DeadRange.merged(ranges).stream().mapToLong(Wiper::cost).sum();
            } else {
                incomplete = true;
                return false;
            }
            spent += SYNC_COST;
        }
        return true;
    }

    private void finish() throws IOException {
        running = false;
        index.checkpoint();
        index.rememberIfWiped();
        // The unrecognized bytes of a held segment may be the remains of a deleted shard.
        if (!incomplete && held.isEmpty()) {
            wipedUntil = began;
        }
        if (!incomplete && endSegment > checkpoint.value()) {
            checkpoint.advanceTo(endSegment);
            directory.syncDirectory();
        }
    }

    private void begin(long smallSegmentBytes) throws IOException {
        Instant now = clock.instant();
        // This comes first, so that no such file becomes the active segment after that was examined.
        spares.deleteUsed();
        indexAllRecords();
        Segment completed = completeActiveIfItHasDeadContent();
        indexAllRecords();
        if (completed != null && completed.end() < smallSegmentBytes) {
            // Without compaction, a quiet drive would gain a small file in each pass.
            index.update(update -> update.set(completed, Segment.Flag.COMPACT_SOON, true));
        }
        nextSegment = 0;
        nextOffset = 0;
        began = now;
        running = true;
        incomplete = false;
    }

    private void indexAllRecords() {
        commits.commit();
        health.requireWritable();
    }

    /** Only complete segments are overwritten. Completing one also cuts off the earlier content of its file. */
    private @Nullable Segment completeActiveIfItHasDeadContent() throws IOException {
        boolean hasDeadRecords =
                !index.deadRanges(log.lastNumber(), 0, Integer.MAX_VALUE, 1).isEmpty();
        lock.lock();
        try {
            Segment active = log.active();
            if (active != null && !hasDeadRecords && !log.activeFileWasUsed()) {
                endSegment = active.number();
                return null;
            }
            log.roll();
            endSegment = log.lastNumber() + 1;
            return active;
        } finally {
            lock.unlock();
        }
    }

    /** Returns false if the drive is being closed. */
    private boolean wipe(Segment segment, List<DeadRange> ranges) {
        // The segment's own file may have been opened for sequential writes only.
        try (DriveFile file = directory.open(segment.name())) {
            if (!isFileOf(segment, file)) {
                leaveToCompaction(segment);
                return true;
            }
            for (DeadRange range : DeadRange.merged(ranges)) {
                ZeroFiller.write(Math.max(FIRST_PAYLOAD, range.from()), range.upTo(), (position, zeros) -> {
                    file.write(position, zeros);
                    if (++writes % WRITES_PER_SYNC == 0 && pacer.proceed()) {
                        file.sync();
                    }
                });
                if (!pacer.proceed()) {
                    return false;
                }
            }
            file.sync();
            markWiped(ranges);
        } catch (DiskFullException _) {
            // A file system with copy-on-write needs space to overwrite bytes.
            leaveToCompaction(segment);
        } catch (IOException e) {
            // Writing a part of a page reads it first, so this may be one bad sector and not a failure of the drive.
            leaveToCompaction(segment);
            errors.add(segment.name(), ranges.getFirst().from(), e);
        }
        return pacer.proceed();
    }

    /** The name may lead to another file by now, for example if another drive was mounted in the folder. */
    private boolean isFileOf(Segment segment, DriveFile file) throws IOException {
        ReadableFile bytes = new BadBlockTolerantFile(file, segment.name(), errors);
        ByteBuffer header = ByteBuffer.allocate(RecordHeader.SIZE);
        bytes.read(0, header);
        return RecordHeader.decode(header.flip(), segment.salt(), 0) != null
                || SegmentScan.firstSalt(bytes, file.size()).equals(OptionalLong.of(segment.salt()));
    }

    /** Lets compaction delete the file. If it still exists in the next pass, that tries again. */
    private void leaveToCompaction(Segment segment) {
        incomplete = true;
        index.update(update -> {
            update.set(segment, Segment.Flag.DAMAGED, true);
            update.set(segment, Segment.Flag.COMPACT_SOON, true);
        });
    }

    private void markWiped(List<DeadRange> ranges) {
        index.update(update -> ranges.forEach(update::removeDeadRange));
    }

    private static long cost(DeadRange range) {
        return Math.max(MIN_WRITE_COST, range.upTo() - range.from());
    }
}
