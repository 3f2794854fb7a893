package dev.anvil.storage.drive;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.anvil.storage.engine.DriveSettings;
import java.lang.management.ManagementFactory;

/**
 * The limit of open files of this process. Every segment is an open file, and when the limit is reached, all drives
 * fail at the same time.
 */
final class OpenFileLimit {
    private static final long SEGMENTS_PER_DRIVE = 1 << 15;
    private static final long MAX_SEGMENT_BYTES = 256 << 20;

    private OpenFileLimit() {}

    /** Returns the limit, or the maximum value if the platform has none. */
    static long ofProcess() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
    }

    /** Large drives get larger segments. */
    static long segmentBytesFor(long driveBytes) {
        return Math.clamp(
                Long.highestOneBit(driveBytes / SEGMENTS_PER_DRIVE),
                DriveSettings.DEFAULTS.segmentBytes(),
                MAX_SEGMENT_BYTES);
    }

    /** Returns whether full drives would need more than half of the files; the rest is for connections. */
    static boolean isTooLow(long limit, long segments) {
        return segments > limit / 2;
    }
}
