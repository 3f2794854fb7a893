package dev.anvil.storage.engine;

import dev.anvil.storage.engine.segment.RecordHeader;
import java.nio.ByteBuffer;

/**
 * A unit of a shard: the piece of a stripe that is stored on one drive.
 *
 * @param crc CRC32C of the data
 * @param verified whether the data is known to match the checksum
 * @param data one or several buffers, whose remaining bytes form the unit
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
public record UnitData(int stripe, int crc, boolean verified, ByteBuffer... data) {
    /** The maximum size of a unit. */
    public static final int MAX_BYTES = 1 << 20;

    /** The maximum number of units in a shard: 64 GiB of units of the maximum size. */
    public static final int MAX_PER_SHARD = 65_536;

    public UnitData {
        if (stripe < 0 || stripe >= MAX_PER_SHARD) {
            throw new IllegalArgumentException(
                    "a shard has at most " + MAX_PER_SHARD + " units; invalid unit " + stripe);
        }
        long length = 0;
        for (ByteBuffer part : data) {
            length += part.remaining();
        }
        if (length > MAX_BYTES) {
            throw new IllegalArgumentException("a unit has at most " + MAX_BYTES + " bytes, not " + length);
        }
    }

    /** Creates a unit and computes its checksum. */
    public static UnitData of(int stripe, ByteBuffer... data) {
        return new UnitData(stripe, RecordHeader.crcOf(data), true, data);
    }

    /** Returns the single buffer of a unit that was read. */
    public ByteBuffer buffer() {
        if (data.length != 1) {
            throw new IllegalStateException("a unit of " + data.length + " buffers");
        }
        return data[0];
    }
}
