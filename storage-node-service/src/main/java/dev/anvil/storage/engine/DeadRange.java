package dev.anvil.storage.engine;

import java.nio.ByteBuffer;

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

    byte[] key() {
        return IndexKey.DEAD_RANGE.of(segment, Math.toIntExact(from));
    }

    byte[] encode() {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(salt).putLong(upTo).array();
    }
}
