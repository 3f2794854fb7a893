package dev.anvil.storage.engine;

import dev.anvil.storage.engine.segment.RecordLocation;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;

/** A shard that is being written. */
final class OpenShard {
    private final Set<Integer> segmentKeys = new HashSet<>();
    private int count;
    private long bytes;
    private Instant lastTouched;
    private boolean sealing;
    private volatile boolean abandoned;

    OpenShard(Instant now) {
        this.lastTouched = now;
    }

    void add(long location, int length, Instant now) {
        segmentKeys.add(RecordLocation.segmentOf(location));
        count++;
        bytes += length;
        lastTouched = now;
    }

    /** Returns the stripe number that the next unit must have. */
    int units() {
        return count;
    }

    long bytes() {
        return bytes;
    }

    /** Returns whether the seal is written but not durable yet. */
    boolean isSealing() {
        return sealing;
    }

    void markSealing() {
        sealing = true;
    }

    /** Makes the shard count as idle. Needs no lock. */
    void abandon() {
        abandoned = true;
    }

    boolean isIdleSince(Instant limit) {
        return !sealing && (abandoned || lastTouched.isBefore(limit));
    }

    Set<Integer> segmentKeys() {
        return segmentKeys;
    }
}
