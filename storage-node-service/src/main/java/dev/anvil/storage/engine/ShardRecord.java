package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.SegmentEntry;

/**
 * One copy of a record of a shard. It is live if the index has its location in its slot.
 *
 * @param slot the stripe of a unit, {@link #SEAL} or {@link #DELETION}
 * @param location a packed {@link RecordLocation}
 */
record ShardRecord(ShardId shard, int slot, long location) {
    static final int DELETION = -2;

    /** A seal that was not written together with the last unit. */
    static final int SEAL = -1;

    static ShardRecord of(Segment segment, SegmentEntry entry) {
        int slot = switch (entry.type()) {
            case UNIT, LAST_UNIT -> entry.number();
            case SEAL -> SEAL;
            case DELETE -> DELETION;
            case SEGMENT, FOOTER -> throw new IllegalArgumentException("invalid record of a shard: " + entry);
        };
        return new ShardRecord(entry.shard(), slot, entry.locationIn(segment).pack());
    }

    int segmentKey() {
        return RecordLocation.segmentOf(location);
    }

    long offset() {
        return RecordLocation.unpack(location).offset();
    }

    int size() {
        return RecordLocation.sizeOf(location);
    }
}
