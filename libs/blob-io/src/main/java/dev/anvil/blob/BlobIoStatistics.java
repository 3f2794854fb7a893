package dev.anvil.blob;

import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** Counters of blob I/O since the start of the process, for metrics. Thread-safe. */
public final class BlobIoStatistics {
    /** What is counted. */
    public enum Event {
        /** Reads that had to reconstruct data. */
        DEGRADED_READ,
        /** Shards that were read because others were slow. */
        HEDGED_SHARD,
        /** Reads that failed because too few shards were available. */
        UNREADABLE_BLOB,
        /** Blobs that were written again, because drives failed during the write. */
        REPEATED_WRITE,
        /** Shards that are missing after a write and must be repaired. */
        MISSING_SHARD,
        /** Shards that were reconstructed. */
        REBUILT_SHARD
    }

    private final LongAdder[] events = counters(Event.values().length);
    private final LongAdder[] damages = counters(ShardFailure.values().length);

    private static LongAdder[] counters(int count) {
        return Stream.generate(LongAdder::new).limit(count).toArray(LongAdder[]::new);
    }

    public long count(Event event) {
        return events[event.ordinal()].sum();
    }

    /** Shards that could not be read, by reason. */
    public long damages(ShardFailure failure) {
        return damages[failure.ordinal()].sum();
    }

    void add(Event event, int count) {
        events[event.ordinal()].add(count);
    }

    void countDamage(ShardFailure failure) {
        damages[failure.ordinal()].increment();
    }
}
