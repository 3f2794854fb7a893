package dev.anvil.blob;

import dev.anvil.erasure.ErasureCoding;
import dev.anvil.model.DriveId;
import java.time.Duration;

/** The components that all reads and writes share. */
record BlobIoContext(
        DrivesClient drives,
        ErasureCoding coding,
        BlobIoSettings settings,
        BufferPool buffers,
        HedgeDelay hedgeDelay,
        HedgeBudget hedgeBudget,
        SlowDriveTracker slowDrives,
        HangingDrives hangingDrives,
        BlobIoStatistics statistics) {
    /** Returns whether a drive is reported as down, and has been silent for long enough to believe it. */
    boolean isDown(DriveId drive, Duration silence) {
        return silence.compareTo(settings.downTimeout()) >= 0 && !drives.isLikelyReachable(drive);
    }
}
