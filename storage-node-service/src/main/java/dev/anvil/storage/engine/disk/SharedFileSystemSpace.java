package dev.anvil.storage.engine.disk;

import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The free space of one file system, shared by all drives on it, with one common reserve. New shards leave the reserve
 * free. One compaction at a time may use three quarters of it; the rest is left to other processes such as PostgreSQL.
 * Thread-safe.
 */
public final class SharedFileSystemSpace {
    private static final long QUERY_EVERY_BYTES = 16 << 20;
    private static final long MAX_WAIT_SECONDS = 1;

    /** Fair, so that one drive cannot keep the others from compacting. */
    private final ReentrantLock compaction = new ReentrantLock(true);

    private final DiskBudget budget;
    private long spendable;

    public SharedFileSystemSpace(Instant now) {
        budget = DiskBudget.startingAt(now);
    }

    /** For a disk whose budget need not be in step with those of others. */
    public SharedFileSystemSpace() {
        this(Instant.EPOCH);
    }

    /** The drives share the time of their disk as they share its space. */
    public DiskBudget budget() {
        return budget;
    }

    /**
     * Reserves bytes for new shards. Returns false if only the reserve is left. Does not query the file system in every
     * call.
     */
    public synchronized boolean spend(long bytes, DriveDirectory directory, long reserveBytes) throws IOException {
        if (spendable < bytes) {
            // Other processes write to the same file system, so only a part of the free space is assumed to be
            // available.
            spendable = Math.min(QUERY_EVERY_BYTES, directory.usableBytes() - reserveBytes);
        }
        if (spendable < bytes) {
            return false;
        }
        spendable -= bytes;
        return true;
    }

    /** How many bytes the copies of a compaction may take until the original segments are deleted. */
    public static long availableForCompaction(DriveDirectory directory, long reserveBytes) throws IOException {
        return directory.usableBytes() - reserveBytes / 4;
    }

    /**
     * Waits briefly for the compaction of another drive. If this returns true, the same thread must call
     * {@link #endCompaction()}.
     */
    public boolean beginCompaction() {
        try {
            return compaction.tryLock(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    public void endCompaction() {
        compaction.unlock();
    }
}
