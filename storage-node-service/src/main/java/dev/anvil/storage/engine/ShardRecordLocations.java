package dev.anvil.storage.engine;

import dev.anvil.storage.engine.segment.RecordLocation;
import java.util.function.LongConsumer;

/**
 * The locations of the records of a sealed shard: its units in order, then its seal, as packed {@link RecordLocation}s.
 * If the last unit and the seal were written as one record, its location is listed twice.
 *
 * @param length the total length of all units
 */
record ShardRecordLocations(long length, long[] packed) {
    ShardRecordLocations {
        if (packed.length == 0) {
            throw new IllegalArgumentException("a sealed shard must have a seal");
        }
    }

    static ShardRecordLocations ofSingle(long length, long lastUnit) {
        return new ShardRecordLocations(length, new long[] {lastUnit, lastUnit});
    }

    int units() {
        return packed.length - 1;
    }

    RecordLocation unit(int stripe) {
        return RecordLocation.unpack(packed[stripe]);
    }

    boolean contains(long location) {
        for (long candidate : packed) {
            if (candidate == location) {
                return true;
            }
        }
        return false;
    }

    /** Calls the action once for every record. */
    void forEach(LongConsumer action) {
        for (int i = 0; i < packed.length; i++) {
            if (i != packed.length - 2 || packed[i] != packed[i + 1]) {
                action.accept(packed[i]);
            }
        }
    }

    boolean isSingleRecord() {
        return packed.length == 2 && packed[0] == packed[1];
    }
}
