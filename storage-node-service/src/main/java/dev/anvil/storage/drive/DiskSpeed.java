package dev.anvil.storage.drive;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The latest probes of a disk, and the verdict whether it is slow (ADR 70). Without I/O.
 *
 * <p>A wrong verdict makes an operator replace a good disk, so every doubt counts in favour of the disk.
 */
record DiskSpeed(List<Probe> probes, boolean slow) {
    static final DiskSpeed UNKNOWN = new DiskSpeed(List.of(), false);
    static final int PROBES = 8;

    /** A healthy rotating disk stays below this, so it is not slow beside solid-state disks. */
    private static final Duration TOLERATED = Duration.ofMillis(100);

    private static final int SLOW_FACTOR = 5;
    private static final int RECOVERED_FACTOR = 2;

    /** What a healthy rotating disk needs for a seek and the longest read-ahead. */
    private static final Duration LONG_ACCESS = Duration.ofMillis(70);

    /** A disk that writes this much between two probes is busy, and the probe has waited for its large flushes. */
    private static final long BUSY_BYTES = 64 << 20;

    /**
     * One flush of a block.
     *
     * @param schedulingDelay how long the same thread needed to wake up a few times without any disk
     * @param otherAccesses how many accesses the disk completed while the probe waited
     * @param writtenBytes the growth of the drives since the previous probe
     */
    record Probe(Duration elapsed, Duration schedulingDelay, long otherAccesses, long writtenBytes) {
        /** Returns the part of the time that neither a queue nor busy processors explain. It may be negative. */
        Duration unexplained() {
            return writtenBytes >= BUSY_BYTES
                    ? Duration.ZERO
                    : elapsed.minus(schedulingDelay).minus(LONG_ACCESS.multipliedBy(otherAccesses));
        }
    }

    /** @param peers the latencies of the other disks */
    DiskSpeed after(Probe probe, List<Duration> peers) {
        List<Probe> latest = new ArrayList<>(probes);
        latest.add(probe);
        if (latest.size() > PROBES) {
            latest.removeFirst();
        }
        if (latest.size() < PROBES || peers.isEmpty()) {
            return new DiskSpeed(latest, false);
        }
        Duration typical = median(peers);
        // All probes but one must agree to name a disk, and then half of them to clear it.
        long late = latest.stream()
                .map(slow ? Probe::elapsed : Probe::unexplained)
                .filter(time -> time.compareTo(TOLERATED) > 0)
                .filter(time -> time.compareTo(typical.multipliedBy(slow ? RECOVERED_FACTOR : SLOW_FACTOR)) > 0)
                .count();
        return new DiskSpeed(latest, slow ? late > PROBES / 2 : late >= PROBES - 1);
    }

    /** Returns 0 only if the disk has not been probed. */
    long latencyMicros() {
        return probes.isEmpty()
                ? 0
                : Math.max(
                        1,
                        median(probes.stream().map(Probe::unexplained).toList()).toNanos() / 1_000);
    }

    private static Duration median(List<Duration> times) {
        return times.stream().sorted().toList().get(times.size() / 2);
    }
}
