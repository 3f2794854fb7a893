package dev.anvil.benchmarks.s3;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Computes when a rotating disk completes each access. It has one queue, which it serves in the order of arrival. */
final class DiskModel {
    static final long SEEK_NANOS = 8_000_000;
    static final long FLUSH_NANOS = 8_000_000;
    static final double BYTES_PER_SECOND = 150e6;

    /** What disks have done. Seeks do not include flushes. */
    record Counts(long seeks, long flushes, long bytesRead, long busyNanos) {
        Counts minus(Counts earlier) {
            return new Counts(
                    seeks - earlier.seeks,
                    flushes - earlier.flushes,
                    bytesRead - earlier.bytesRead,
                    busyNanos - earlier.busyNanos);
        }
    }

    private final LongSupplier clock;
    private int slowdown;
    private long head;
    private long freeAt;
    private long spinUpNanos;
    private boolean dirty;
    private long seeks;
    private long flushes;
    private long bytesRead;
    private long busyNanos;

    DiskModel(LongSupplier clock) {
        this.clock = clock;
        this.freeAt = clock.getAsLong();
    }

    static long transferNanos(long bytes) {
        return Math.round(bytes * 1e9 / BYTES_PER_SECOND);
    }

    /** @param factor multiplies all times; with 0, which a new model has, accesses are only counted */
    synchronized void setSlowdown(int factor) {
        slowdown = factor;
    }

    synchronized void spinDown(Duration spinUp) {
        spinUpNanos = spinUp.toNanos();
    }

    synchronized long read(long offset, int bytes) {
        bytesRead += bytes;
        return transfer(offset, bytes, offset >= head);
    }

    /** A log writes its last block again and again. The flush that follows pays for that rotation. */
    synchronized long write(long offset, int bytes) {
        dirty = true;
        return transfer(offset, bytes, true);
    }

    synchronized long flush() {
        if (!dirty) {
            return freeAt;
        }
        dirty = false;
        flushes++;
        return occupy(FLUSH_NANOS, 0);
    }

    private long transfer(long offset, int bytes, boolean mayContinue) {
        long gapNanos = transferNanos(offset - head);
        head = offset + bytes;
        if (mayContinue && Math.abs(gapNanos) < SEEK_NANOS) {
            // The buffer of a disk bridges a short pause between sequential accesses.
            return occupy(Math.max(0, gapNanos) + transferNanos(bytes), SEEK_NANOS);
        }
        seeks++;
        return occupy(SEEK_NANOS + transferNanos(bytes), 0);
    }

    private long occupy(long nanos, long bufferedNanos) {
        freeAt = Math.max(freeAt, clock.getAsLong() - bufferedNanos * slowdown) + nanos * slowdown + spinUpNanos;
        spinUpNanos = 0;
        busyNanos += nanos * slowdown;
        return freeAt;
    }

    synchronized Counts counts() {
        return new Counts(seeks, flushes, bytesRead, busyNanos);
    }
}
