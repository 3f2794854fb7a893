package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** A store whose drives can be replaced while it runs. */
interface RepairableStore {
    /** With a history, deletions and overwrites would leave objects that other stores need not repair. */
    Map<String, String> ANVIL_SETTINGS = Map.of("ANVIL_HISTORY_RETENTION", "0s");

    /** Moves the content of a drive to another folder on the same disk, and gives the store the empty drive. */
    void replaceDrive(Path drive, Path lost) throws IOException, InterruptedException;

    /** Returns a number that grows when a repair begins, and for the last time when it ends. */
    long repairProgress() throws IOException;

    /** Returns whether the repair has ended, given its progress and the time since that last changed. */
    boolean isRepaired(long progress, Duration unchangedFor) throws IOException;
}
