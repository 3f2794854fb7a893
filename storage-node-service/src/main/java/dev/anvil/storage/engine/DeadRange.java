package dev.anvil.storage.engine;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Bytes of a segment that are no longer needed, but still have their content.
 *
 * @param segment the number of the segment, which may have been dropped since
 * @param salt ensures that the range is never applied to another segment with that number
 */
record DeadRange(int segment, long salt, long from, long upTo) {
    static DeadRange decode(byte[] key, byte[] value) {
        ByteBuffer row = ByteBuffer.wrap(value);
        return new DeadRange(IndexKey.numberIn(key, 0), row.getLong(), IndexKey.numberIn(key, 1), row.getLong());
    }

    /** Joins each range with its predecessor in the list, if they are adjacent. */
    static List<DeadRange> merged(List<DeadRange> ranges) {
        List<DeadRange> merged = new ArrayList<>();
        for (DeadRange range : ranges) {
            boolean adjacent = !merged.isEmpty() && range.follows(merged.getLast());
            long from = adjacent ? merged.removeLast().from : range.from;
            merged.add(new DeadRange(range.segment, range.salt, from, range.upTo));
        }
        return merged;
    }

    private boolean follows(DeadRange other) {
        return segment == other.segment && from == other.upTo;
    }

    byte[] key() {
        return IndexKey.DEAD_RANGE.of(segment, Math.toIntExact(from));
    }

    byte[] encode() {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(salt).putLong(upTo).array();
    }
}
