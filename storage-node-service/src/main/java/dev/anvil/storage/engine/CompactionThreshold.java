package dev.anvil.storage.engine;

import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.SharedFileSystemSpace;
import dev.anvil.storage.engine.segment.Segment;
import java.io.IOException;

/**
 * Determines how much dead space a segment may hold before it is compacted. The threshold falls as the drive fills up.
 * Compacting a segment with dead share d copies (1 - d) / d bytes per byte freed: 1 at 50 %, 4 at 20 %, 19 at 5 %. With
 * enough free space, only segments that are at least half dead are copied. A nearly full drive reclaims almost all dead
 * space, at the price of more write amplification.
 */
final class CompactionThreshold {
    /** Above this share of free space the threshold is not lowered. */
    private static final double AMPLE_FREE_SHARE = 0.2;

    private static final double MIN_DEAD_RATIO = 0.05;

    /** Less than this part of a segment is not worth a new file. */
    private static final int MIN_GAIN_DIVISOR = 64;

    private final DriveDirectory directory;
    private final long segmentBytes;
    private final long reserveBytes;
    private final double maxDeadRatio;

    CompactionThreshold(DriveDirectory directory, DriveSettings settings) {
        this.directory = directory;
        this.segmentBytes = settings.segmentBytes();
        this.reserveBytes = settings.reserveBytes();
        this.maxDeadRatio = settings.compactAtDeadRatio();
    }

    /**
     * @param availableBytes bytes available for copies until the original segments are deleted
     * @param inActiveSegment the dead bytes from which the active segment is completed early, in order to compact it
     */
    record ToleratedDeadSpace(double deadRatio, long availableBytes, long freeBytes, long inActiveSegment) {
        boolean isExceededByActive(Segment active) {
            return active.deadRatio() * active.indexedEnd() > inActiveSegment
                    && active.deadRatio() >= deadRatio
                    && hasRoomFor(active);
        }

        /** Copies that free nothing must not take the last space from clients, even for a moment. */
        boolean hasAmpleRoomFor(Segment segment) {
            return segment.liveBytes() <= freeBytes / 4;
        }

        boolean hasRoomFor(Segment segment) {
            return segment.liveBytes() <= availableBytes;
        }
    }

    ToleratedDeadSpace tolerance() throws IOException {
        long freeBytes = Math.max(0, directory.usableBytes() - reserveBytes) / directory.driveCount();
        double free = (double) freeBytes / Math.max(1, directory.totalBytes());
        // Slow writes are better than none, and history may already have been deleted for this space.
        double min = Math.min(freeBytes < segmentBytes ? 1.0 / MIN_GAIN_DIVISOR : MIN_DEAD_RATIO, maxDeadRatio);
        return new ToleratedDeadSpace(
                min + (maxDeadRatio - min) * Math.min(1, free / AMPLE_FREE_SHARE),
                SharedFileSystemSpace.availableForCompaction(directory, reserveBytes),
                freeBytes,
                Math.max(segmentBytes / MIN_GAIN_DIVISOR, freeBytes));
    }
}
