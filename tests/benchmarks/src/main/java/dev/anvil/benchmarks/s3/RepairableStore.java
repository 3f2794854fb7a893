package dev.anvil.benchmarks.s3;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A store with six drives in use, of which the first one can be replaced while it runs. */
interface RepairableStore {
    StoreProcess process();

    /** Returns the folder of a drive. The numbers begin with 1. */
    Path drive(int number);

    /** Takes the first drive away, and provides an empty one. */
    void replaceDrive() throws IOException;

    /** Returns a number that is 0 until the repair begins, and changes for the last time when it ends. */
    long repairProgress() throws IOException;

    /** Returns whether the repair has ended, given its progress and the time since that last changed. */
    boolean isRepaired(long progress, Duration unchangedFor) throws IOException;
}
