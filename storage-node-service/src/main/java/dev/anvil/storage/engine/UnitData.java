package dev.anvil.storage.engine;

import dev.anvil.storage.engine.segment.RecordHeader;
import java.nio.ByteBuffer;

/**
 * A unit of a shard: the piece of a stripe that is stored on one drive.
 *
 * @param crc CRC32C of the data
 * @param verified whether the data is known to match the checksum
 * @param buffer its remaining bytes form the unit
 */
public record UnitData(int stripe, int crc, boolean verified, ByteBuffer buffer) {
    /** The maximum size of a unit. */
    public static final int MAX_BYTES = 1 << 20;

    /** The maximum number of units in a shard: 64 GiB of units of the maximum size. */
    public static final int MAX_PER_SHARD = 65_536;

    public UnitData {
        if (stripe < 0 || stripe >= MAX_PER_SHARD) {
            throw new IllegalArgumentException(
                    "a shard has at most " + MAX_PER_SHARD + " units; invalid unit " + stripe);
        }
        if (buffer.remaining() > MAX_BYTES) {
            throw new IllegalArgumentException("a unit has at most " + MAX_BYTES + " bytes, not " + buffer.remaining());
        }
    }

    /** Creates a unit and computes its checksum. */
    public static UnitData of(int stripe, ByteBuffer buffer) {
        return new UnitData(stripe, RecordHeader.crcOf(buffer), true, buffer);
    }
}
