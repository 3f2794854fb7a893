package dev.anvil.storage.engine;

import dev.anvil.storage.engine.StorageFailure.ShardCorrupt;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;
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
 */
final class Scrub {
    /** Each slice may cost a seek, and may delay a request by its own duration. */
    private static final int SLICES_PER_SECOND = 5;

    /** However slow or busy the disk is, the scrub uses it for a quarter of the time at most. */
    private static final int MIN_PAUSE_FACTOR = 3;

    /** A slice that seems to take longer indicates a jump of the clock. */
    private static final long MAX_SLICE_MILLIS = 10_000;

    private static final Duration SAVE_EVERY = Duration.ofMinutes(1);

    private final DriveDirectory directory;
    private final SegmentTable segments;
    private final SegmentContents contents;
    private final ShardIndex index;
    private final RecordReader reader;
    private final Quarantine quarantine;
    private final ScrubSettings settings;
    private final InstantSource clock;
    private final BooleanSupplier driveIsOpen;
    private final StallDetector stall;
    private final LongAdder verifiedBytes = new LongAdder();
    private volatile ScrubProgress progress;
    private Instant saved;
    private long bytesSincePause;
    private long sliceBeganMillis;
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    /** Lets time pass. Returns false if the drive is being closed. */
    interface Sleeper {
        boolean sleep(Duration pause);
    }

    Scrub(
            DriveDirectory directory,
            SegmentTable segments,
            SegmentContents contents,
            ShardIndex index,
            RecordReader reader,
            Quarantine quarantine,
            ScrubSettings settings,
            InstantSource clock,
            BooleanSupplier driveIsOpen) {
        this.directory = directory;
        this.segments = segments;
        this.contents = contents;
        this.index = index;
        this.reader = reader;
        this.quarantine = quarantine;
        this.settings = settings;
        this.clock = clock;
        this.driveIsOpen = driveIsOpen;
        this.stall = new StallDetector(clock, StallDetector.BACKGROUND_LIMIT);
        this.progress = ScrubProgress.readFrom(directory);
        this.saved = clock.instant();
    }

    /** Returns the time until the next scrub; zero if a scrub was interrupted. */
    Duration dueIn() {
        if (progress.after() != 0) {
            return Duration.ZERO;
        }
        Duration left = Duration.between(clock.instant(), progress.finished().plus(settings.every()));
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** Continues an interrupted scrub, until it is complete or the sleeper returns false. */
    void run(Sleeper sleeper) {
        stall.watch(() -> verifyRemaining(sleeper));
    }

    Optional<String> warning() {
        return stall.warning("the scrub");
    }

    private void verifyRemaining(Sleeper sleeper) {
        if (progress.after() == 0) {
            progress = new ScrubProgress(0, index.totals().lastSegment, progress.finished());
        }
        sliceBeganMillis = clock.millis();
        try {
            for (Segment segment : remainingSegments()) {
                Optional<List<ShardRecord>> live = contents.liveRecords(segment, () -> {
                    stall.begin();
                    return driveIsOpen.getAsBoolean();
                });
                if (live.isEmpty() || !verify(segment, live.get(), sleeper)) {
                    return;
                }
            }
            progress = new ScrubProgress(0, 0, clock.instant());
        } finally {
            // Also saved if the drive fails. Otherwise the next scrub would fail at the same place.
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
    private boolean verify(Segment segment, List<ShardRecord> records, Sleeper sleeper) {
        long bytesPerSecond = settings.bytesPerSecondFor(index.totals().segmentBytes);
        for (ShardRecord unit : records) {
            if (unit.slot() < 0 || unit.location() <= progress.after()) {
                continue;
            }
            stall.begin();
            verify(segment, unit);
            progress = new ScrubProgress(unit.location(), progress.lastSegment(), progress.finished());
            if (bytesSincePause > bytesPerSecond / SLICES_PER_SECOND && !endSlice(bytesPerSecond, sleeper)) {
                return false;
            }
        }
        return true;
    }

    long verifiedBytes() {
        return verifiedBytes.sum();
    }

    /** Returns when the last complete scrub ended, or the epoch if there was none. */
    Instant finished() {
        return progress.finished();
    }

    private void verify(Segment segment, ShardRecord unit) {
        // Reading damaged places again takes long and has no benefit.
        if (quarantine.contains(unit.shard())) {
            return;
        }
        bytesSincePause += unit.size();
        try {
            verifiedBytes.add(
                    reader.read(segment, unit, this::bufferOf).payload().remaining());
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

    private boolean endSlice(long bytesPerSecond, Sleeper sleeper) {
        if (Duration.between(saved, clock.instant()).abs().compareTo(SAVE_EVERY) >= 0) {
            save();
        }
        long spent = Math.clamp(clock.millis() - sliceBeganMillis, 0, MAX_SLICE_MILLIS);
        long planned = bytesSincePause * 1_000 / bytesPerSecond;
        bytesSincePause = 0;
        stall.end();
        boolean continues = sleeper.sleep(Duration.ofMillis(Math.max(planned - spent, MIN_PAUSE_FACTOR * spent)));
        sliceBeganMillis = clock.millis();
        stall.begin();
        return continues;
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
